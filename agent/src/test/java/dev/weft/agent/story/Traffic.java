package dev.weft.agent.story;

import static java.time.Duration.ofSeconds;

import dev.weft.agent.world.Node;
import java.net.InetAddress;
import java.util.List;

/** Pings between each two of some machines, which go on whatever the story does meanwhile. */
final class Traffic {
    private static final long PERIOD_MILLIS = 50;

    private final WorldStage stage;
    private boolean isOver;
    private int unanswered;

    Traffic(WorldStage stage, List<Machine> machines) {
        this.stage = stage;
        for (int i = 0; i < machines.size(); i++) {
            // The reply covers the other direction.
            for (Machine other : machines.subList(0, i)) {
                ping(WorldStage.node(machines.get(i)), other.meshAddress().orElseThrow());
            }
        }
    }

    private void ping(Node from, InetAddress to) {
        if (!isOver) {
            unanswered++;
            from.ping(to, () -> unanswered--);
            stage.world.after(PERIOD_MILLIS, () -> ping(from, to));
        }
    }

    int stopAndCountLosses() {
        isOver = true;
        stage.pass(ofSeconds(1));
        return unanswered;
    }
}
