package dev.weft.agent.path;

import static java.time.Duration.ofSeconds;

import dev.weft.agent.path.simulated.Kind;
import dev.weft.agent.path.simulated.Node;
import dev.weft.agent.path.simulated.World;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** A simulated network for one case. {@code -Dpaths.seed} chooses another run. */
@Tag("slow")
abstract class PathScenario {
    static final String RELAY = "relay = true\n";

    @AutoClose
    final World world;

    PathScenario(Path folder) {
        world = new World(folder, Long.getLong("paths.seed", 1));
    }

    Node add(String name, Kind kind, String settings) {
        Node node = world.add(name, world.place(kind), settings);
        world.run(ofSeconds(15));
        return node;
    }

    Node add(String name, Kind kind) {
        return add(name, kind, "");
    }

    void measured(String what, long sinceMillis) {
        System.out.println("measured: " + what + " after " + (world.millis() - sinceMillis) + " ms");
    }
}
