package dev.weft.agent.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorldTest {
    @Test
    void twoHomesMeetThroughARelay(@TempDir Path folder) {
        try (World world = new World(folder, 1)) {
            Node cloud = world.machine("cloud", world.place(Kind.PUBLIC));
            Node home = world.machine("home", world.place(Kind.SYMMETRIC));
            Node laptop = world.machine("laptop", world.place(Kind.valueOf(System.getProperty("kind", "SYMMETRIC"))));
            world.name("cloud.example.org", cloud.address());
            cloud.configure("relay = true\ntcpUrl = \"wss://cloud.example.org\"\n");
            cloud.found("--endpoint", cloud.address().getHostAddress());
            home.join(cloud.weft("invite"));
            laptop.join(cloud.weft("invite"));
            assertThat(world.reaches(laptop, home, Duration.ofSeconds(60))).isTrue();
            System.out.println(world.millis()
                    + laptop.weft("status")
                    + laptop.weft("members")
                    + laptop.attempt("", List.of("doctor")).all());
            home.cutPower();
            world.run(Duration.ofSeconds(60));
            home.powerOn();
            cloud.weft("config", "set", "keepaliveSeconds", "20");
            laptop.stopAgent();
            laptop.startAgent();
            Coordinator coordinator = new Coordinator(world.machine("c", world.place(Kind.PUBLIC)), cloud);
            coordinator.start();
            Map<String, String> request = new HashMap<>(coordinator.fields());
            request.put("plane", "coordinator");
            home.ask(agent -> agent.post("/v1/plane", request, JsonNode.class));
            String conf = cloud.weft(
                    "guest", "add", "phone", "--via", "cloud", "--output", world.folder() + "/p.conf", "--yes");
            Node phone = world.machine("phone", world.place(Kind.SYMMETRIC));
            try {
                phone.useConfiguration(Files.readString(world.folder().resolve("p.conf")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            home.serve(22);
            world.run(Duration.ofSeconds(10));
            assertThat(world.within(
                            Duration.ofSeconds(5),
                            phone.connect(home.meshAddress().orElseThrow(), 22)))
                    .isTrue();
            long t = System.nanoTime();
            world.run(Duration.ofSeconds(1000));
            System.out.println("1000 s took " + (System.nanoTime() - t) / 1_000_000);
            assertThat(world.reaches(laptop, home, Duration.ofSeconds(60))).isTrue();
            System.out.println(home.weft("status") + "fingerprint " + world.fingerprint());
        }
    }
}
