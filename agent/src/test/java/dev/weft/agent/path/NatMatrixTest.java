package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.simulated.Kind;
import dev.weft.agent.path.simulated.Node;
import dev.weft.agent.path.simulated.World;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Does in the model what {@code ./run bench matrix} does with real agents, and must come to the same 81 paths. */
class NatMatrixTest {
    @Test
    void eachKindOfNatGetsTheMeasuredPathToEach(@TempDir Path folder) throws IOException {
        MeasuredMatrix measured = new MeasuredMatrix();
        assertThat(measured.kinds()).hasSize(9);
        long seed = Long.getLong("paths.seed", 1);
        List<String> differences = new ArrayList<>();
        try (World world = new World(folder, seed)) {
            world.add("hub", world.place(Kind.DUAL_STACK), World.HUB);
            List<Node> residents = new ArrayList<>();
            for (Kind kind : measured.kinds()) {
                world.run(Duration.ofSeconds(3));
                residents.add(world.add("resident" + residents.size(), kind));
            }
            world.run(Duration.ofSeconds(20));
            Node newcomer = null;
            for (Kind kind : measured.kinds()) {
                newcomer = newcomer == null ? world.add("newcomer", kind) : world.replace(newcomer, world.place(kind));
                Map<Node, String> cells = visit(world, newcomer, residents);
                System.out.println(
                        kind + ": " + residents.stream().map(cells::get).toList());
                for (Node resident : residents) {
                    String cell = cells.getOrDefault(resident, "no ping");
                    if (!cell.startsWith(
                            measured.isDirect(kind, resident.place().kind()) ? "direct" : "relayed")) {
                        differences.add(kind + " to " + resident.place().kind() + ": " + cell);
                    }
                }
            }
        }
        assertThat(differences).as("seed %d", seed).isEmpty();
    }

    /** The path by which each resident's first answer came, and after how many milliseconds. */
    private static Map<Node, String> visit(World world, Node newcomer, List<Node> residents) {
        Map<Node, String> cells = new HashMap<>();
        long start = world.millis();
        world.within(Duration.ofSeconds(30), () -> {
            for (Node resident : residents) {
                newcomer.ping(
                        resident,
                        () -> cells.putIfAbsent(
                                resident,
                                (newcomer.isRelayedTo(resident) ? "relayed " : "direct ") + (world.millis() - start)));
            }
            return cells.size() == residents.size();
        });
        return cells;
    }
}
