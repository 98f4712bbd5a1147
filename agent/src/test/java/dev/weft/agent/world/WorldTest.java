package dev.weft.agent.world;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The world does to the agents what it says. */
class WorldTest {
    private @TempDir Path folder;

    private static Node founder(World world, String settings) {
        Node cloud = world.machine("cloud", world.place(Kind.PUBLIC));
        cloud.configure(settings);
        cloud.found("--endpoint", cloud.address().getHostAddress());
        return cloud;
    }

    private static Node joined(World world, Node owner, String name, Kind kind) {
        Node node = world.machine(name, world.place(kind));
        node.join(owner.weft("invite"));
        assertThat(world.reaches(node, owner, ofSeconds(30))).isTrue();
        return node;
    }

    /** A life with most kinds of threads and sockets in it. */
    private static long fingerprint(Path folder, long seed) {
        try (World world = new World(folder, seed)) {
            Node cloud = founder(world, "relay = true\ntcpUrl = \"wss://cloud.example.org\"\n");
            world.name("cloud.example.org", cloud.address());
            Node home = joined(world, cloud, "home", Kind.SYMMETRIC);
            Node laptop = joined(world, cloud, "laptop", Kind.NO_UDP);
            world.lose(5);
            home.cutPower();
            world.run(ofSeconds(15));
            home.powerOn();
            cloud.weft("config", "set", "keepaliveSeconds", "20");
            assertThat(world.reaches(laptop, home, ofSeconds(60))).isTrue();
            return world.fingerprint();
        }
    }

    @Test
    void aFaultCountsInItsOwnWorldAndOutlastsAnother() {
        try (World world = new World(folder, 1)) {
            Node node = world.machine("cloud", world.place(Kind.PUBLIC));
            Runnable fault = () -> LoggerFactory.getLogger(WorldTest.class).warn("drift");
            try (World other = new World(folder, 2)) {
                world.awaitEnd(node.start("agent", fault), ofSeconds(1));
                assertThat(other.takeFaults()).isEmpty();
            }
            world.awaitEnd(node.start("agent", fault), ofSeconds(1));
            assertThat(world.takeFaults()).hasSize(2);
        }
    }

    /** For {@link #aSeedRepeatsARunAlsoInAnotherProcess}. */
    public static void main(String[] arguments) {
        System.out.println("fingerprint " + fingerprint(Path.of(arguments[0]), 1));
    }

    /** Java orders its sets differently in each process. */
    @Test
    @Tag("slow")
    void aSeedRepeatsARunAlsoInAnotherProcess() {
        String printed = ProcessRunner.local()
                .withFolders(List.of(Path.of(System.getProperty("java.home"), "bin")))
                .withTimeLimit(120_000)
                .run(List.of(
                        "java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WorldTest.class.getName(),
                        folder.resolve("other").toString()));
        assertThat(printed)
                .contains("fingerprint " + fingerprint(folder, 1) + "\n")
                .doesNotContain("fingerprint " + fingerprint(folder, 2) + "\n");
    }

    /** Others' announcements are stored without a sync, and Linux writes them back within half a minute. */
    @Test
    void aPowerCutLosesWhatWasNotSyncedAndAKillDoesNot() {
        try (World world = new World(folder, 1)) {
            Node cloud = founder(world, "");
            Node home = joined(world, cloud, "home", Kind.PUBLIC);
            List<Long> lost = new ArrayList<>();
            List<Runnable> ends = List.of(home::killAgent, home::cutPower);
            for (Runnable end : ends) {
                world.run(ofSeconds(5));
                Map<String, Integer> service = Map.of("port", 1 + lost.size());
                cloud.ask(agent -> agent.put("/v1/services/web", service, JsonNode.class));
                // The journal would sync the entry after two seconds.
                world.run(ofSeconds(1));
                long known =
                        cloud.get("/v1/members/cloud").required("incarnation").asLong();
                assertThat(home.get("/v1/members/cloud").required("incarnation").asLong())
                        .isEqualTo(known);
                world.cut((from, to) -> true);
                end.run();
                if (home.hasPower()) {
                    home.startAgent();
                } else {
                    home.powerOn();
                }
                lost.add(known
                        - home.get("/v1/members/cloud").required("incarnation").asLong());
                world.cut((from, to) -> false);
            }
            assertThat(lost.get(0)).isZero();
            assertThat(lost.get(1)).isPositive();
        }
    }

    @Test
    void aCutCanGoOneWay() {
        try (World world = new World(folder, 1)) {
            Node cloud = founder(world, "");
            Node home = joined(world, cloud, "home", Kind.EASY);
            List<String> arrived = new ArrayList<>();
            world.cut((from, to) -> from.equals(home));
            home.stream(cloud, () -> arrived.add("at cloud"));
            cloud.stream(home, () -> arrived.add("at home"));
            world.run(ofSeconds(1));
            assertThat(arrived).containsExactly("at home");
        }
    }

    @Test
    void eachMachineHasItsOwnClocksAndSleepStopsTheMonotonicOne() {
        try (World world = new World(folder, 1)) {
            Node laptop = world.machine("laptop", world.place(Kind.EASY));
            Moment before = laptop.run(Clock.system()::now);
            laptop.setClock(ofHours(3));
            laptop.sleep();
            world.run(ofHours(1));
            laptop.wake();
            assertThat(laptop.run(Clock.system()::now))
                    .isEqualTo(new Moment(
                            before.millis(), before.wallMillis() + ofHours(4).toMillis()));
        }
    }

    @Test
    void aPhoneReachesAHostInALanThroughItsGatewayAndARouter() throws IOException {
        try (World world = new World(folder, 1)) {
            Node cloud = founder(world, "");
            Node home = joined(world, cloud, "home", Kind.EASY);
            Node printer = world.machine("printer", home.place());
            Node phone = world.machine("phone", world.place(Kind.SYMMETRIC));
            printer.serve(631);
            Path file = world.folder().resolve("phone.conf");
            cloud.weft("guest", "add", "phone", "--via", "cloud", "--output", file.toString(), "--yes");
            phone.useConfiguration(Files.readString(file));
            home.weft("route", "add", "192.168.1.0/24");
            world.run(ofSeconds(5));
            assertThat(world.within(ofSeconds(5), phone.connect(printer.address(), 631)))
                    .isFalse();
            cloud.weft("route", "approve", "home", "192.168.1.0/24", "--yes");
            // The configuration names only the routes that were approved when it was made.
            phone.useConfiguration(Files.readString(file).replace("AllowedIPs = ", "AllowedIPs = 192.168.1.0/24, "));
            world.run(ofSeconds(5));
            assertThat(world.within(ofSeconds(5), phone.connect(printer.address(), 631)))
                    .isTrue();
        }
    }

    @Test
    void aThreadThatFailsFailsTheTest() {
        try (World world = new World(folder, 1)) {
            world.machine("cloud", world.place(Kind.PUBLIC)).start("program", () -> Integer.valueOf("none"));
            assertThatThrownBy(() -> world.run(ofSeconds(1))).hasRootCauseInstanceOf(NumberFormatException.class);
        }
    }

    @Test
    void noThreadOutlivesIt() throws InterruptedException {
        List<Thread> threads;
        try (World world = new World(folder, 1)) {
            Node cloud = founder(world, "");
            cloud.weft("status");
            cloud.killAgent();
            cloud.startAgent();
            threads = List.copyOf(world.threads);
        }
        assertThat(threads).hasSizeGreaterThan(10);
        for (Thread thread : threads) {
            thread.join(30_000);
            assertThat(thread.isAlive()).as(thread.getName()).isFalse();
        }
    }
}
