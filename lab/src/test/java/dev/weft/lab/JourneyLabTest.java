package dev.weft.lab;

import static dev.weft.lab.Journey.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.lab.Journey.Place;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seeded walk of one laptop from place to place. Soon after each move it has its internet, its names, the mesh and
 * the network's DNS servers, and nothing ever leaves beside an exit.
 */
@Tag("lab")
@Tag("timing")
@Timeout(2_400)
class JourneyLabTest {
    private static final long SEED = Long.getLong("lab.journeySeed", 1);
    private static final int MOVES = Integer.getInteger("lab.journeyMoves", 4);
    private static final long LIMIT_MILLIS = 10_000;

    private final Random random = new Random(SEED);
    private final List<Place> ahead = new ArrayList<>();

    @Test
    void laptopIsBackSoonAfterEachMove(@TempDir Path scratch) throws IOException {
        Figures.report("journey with -Dlab.journeySeed=" + SEED);
        List<String> slow = new ArrayList<>();
        try (Journey journey = new Journey("journey", scratch)) {
            journey.begin();
            journey.useNetworkDns();
            for (int move = 1; move <= MOVES; move++) {
                String choice = List.of("reset", "prefer", "decline").get(random.nextInt(3));
                journey.useExit(random.nextBoolean());
                journey.chooseRoute(choice);
                journey.awaitAll();

                Place from = journey.place();
                String how = move(journey);
                Deadline clock = Deadline.of(LabWait.SOON);
                journey.awaitAll();
                long millis = clock.elapsedMillis();
                String step = "move %d, %s to %s %s, exit %s, route %s: %d ms"
                        .formatted(move, from, journey.place(), how, journey.usesExit() ? "on" : "off", choice, millis);
                Figures.report(step);
                if (millis > LIMIT_MILLIS) {
                    slow.add(step + journey.story());
                }
            }
        }
        assertThat(slow).as("slow moves with the seed %d", SEED).isEmpty();
    }

    /** Visits every place before it returns to one, and says how it has moved. */
    private String move(Journey journey) throws IOException {
        if (journey.place() == Place.MOBILE && random.nextBoolean()) {
            journey.plugInCable();
            return "by cable";
        }
        if (ahead.isEmpty()) {
            ahead.addAll(List.of(Place.values()));
            Collections.shuffle(ahead, random);
        }
        if (random.nextInt(3) > 0) {
            journey.moveTo(ahead.remove(0));
            return "awake";
        }
        signalAgent(journey, "STOP");
        try {
            journey.disconnect();
            journey.network.await(
                    Journey.EXIT,
                    "the sleeping laptop is declared dead",
                    () -> journey.network
                            .agent(Journey.EXIT)
                            .get("/v1/members/node" + LAPTOP, MemberJson.class)
                            .status()
                            .equals("dead"));
            journey.moveTo(ahead.remove(0));
        } finally {
            signalAgent(journey, "CONT");
        }
        return "asleep";
    }

    private static void signalAgent(Journey journey, String signal) {
        long agent = Lab.usable(journey.network.lab.node(LAPTOP).agent(), "the laptop's agent")
                .pid();
        LabTool.run(List.of("kill", "-" + signal, Long.toString(agent)), "");
    }
}
