package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Does in the model what {@code ./run bench matrix} does with real agents, and must come to the same 81 paths. */
class NatMatrixTest extends PathScenario {
    NatMatrixTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void eachKindOfNatGetsTheMeasuredPathToEach() {
        MeasuredMatrix measured = new MeasuredMatrix();
        assertThat(measured.kinds()).hasSize(9);
        List<String> differences = new ArrayList<>();
        join("hub", world.place(Kind.DUAL_STACK), HUB);
        List<Node> residents = new ArrayList<>();
        for (Kind kind : measured.kinds()) {
            world.run(Duration.ofSeconds(3));
            residents.add(join("resident" + residents.size(), world.place(kind), NO_RELAY));
        }
        world.run(Duration.ofSeconds(20));
        Node newcomer = null;
        for (Kind kind : measured.kinds()) {
            newcomer = newcomer == null
                    ? join("newcomer", world.place(kind), NO_RELAY)
                    : replace(newcomer, world.place(kind));
            Map<Node, String> cells = visit(newcomer, residents);
            System.out.println(kind + ": " + residents.stream().map(cells::get).toList());
            for (Node resident : residents) {
                String cell = cells.getOrDefault(resident, "no ping");
                if (!cell.startsWith(measured.isDirect(kind, resident.place().kind()) ? "direct" : "relayed")) {
                    differences.add(kind + " to " + resident.place().kind() + ": " + cell);
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    /** The path by which each resident's first answer came, and after how many milliseconds. */
    private Map<Node, String> visit(Node newcomer, List<Node> residents) {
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
