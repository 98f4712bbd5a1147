package dev.weft.agent.path;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Place;
import dev.weft.agent.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** A network in the {@link World} for one case. {@code -Dpaths.seed} chooses another run. */
@Tag("slow")
abstract class PathScenario {
    static final String RELAY = "relay = true\n";

    /** For a public member, which would relay by default. */
    static final String NO_RELAY = "relay = false\n";

    static final String HUB_NAME = "hub.example.org";

    /** A member that relays and offers TCP. */
    static final String HUB = RELAY + "tcpUrl = \"wss://" + HUB_NAME + "\"\n";

    @AutoClose
    final World world;

    final List<Node> members = new ArrayList<>();

    PathScenario(Path folder) {
        long seed = Long.getLong("paths.seed", 1);
        System.out.println("seed " + seed);
        world = new World(folder, seed);
    }

    /** The first machine founds the network, and invites the others. Returns as soon as the agent listens. */
    Node join(String name, Place place, String settings) {
        Node node = world.machine(name, place);
        node.configure(settings);
        if (settings.equals(HUB)) {
            world.name(HUB_NAME, node.address());
        }
        if (members.isEmpty()) {
            node.found();
        } else {
            node.join(members.get(0).weft("invite"));
        }
        members.add(node);
        return node;
    }

    Node add(String name, Kind kind, String settings) {
        Node node = join(name, world.place(kind), settings);
        world.run(ofSeconds(15));
        return node;
    }

    Node add(String name, Kind kind) {
        return add(name, kind, NO_RELAY);
    }

    /** A new machine with new keys takes the name of a lost one. */
    Node replace(Node lost, Place place) {
        lost.cutPower();
        Node successor = world.machine(lost.toString(), place);
        successor.configure(NO_RELAY);
        successor.join(members.get(0).weft("invite", "--replace", lost.toString(), "--yes"));
        members.set(members.indexOf(lost), successor);
        return successor;
    }

    /** Asks once a second, since each question costs a request. Returns whether the condition came to hold. */
    boolean shownWithin(Duration limit, BooleanSupplier condition) {
        for (long end = world.millis() + limit.toMillis(); !condition.getAsBoolean(); world.run(ofSeconds(1))) {
            if (world.millis() >= end) {
                return false;
            }
        }
        return true;
    }

    /** Grows by each change to the machine's kernel from now on. */
    static List<String> changesOf(Node node) {
        List<String> changes = new ArrayList<>();
        node.kernel().observer = changes::add;
        return changes;
    }

    static void assertShown(Node node, Node other, String tunnel) {
        assertThat(Shown.by(node).tunnel(other).state()).isEqualTo(tunnel);
    }

    void measured(String what, long sinceMillis) {
        System.out.println("measured: " + what + " after " + (world.millis() - sinceMillis) + " ms");
    }
}
