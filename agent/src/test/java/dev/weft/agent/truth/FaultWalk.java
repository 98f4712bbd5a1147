package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;
import static dev.weft.agent.truth.Chronicle.TUNNEL_MILLIS;

import dev.weft.agent.truth.Site.Fault;
import dev.weft.controlplane.planes.PlaneKind;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A story that a seed makes up. */
public final class FaultWalk {
    private static final int MAX_TROUBLES = 3;
    private static final List<Fault> FAULTS =
            List.of(Fault.KILLED, Fault.STOPPED, Fault.POWERLESS, Fault.PAUSED, Fault.UNPLUGGED, Fault.ROUTELESS);

    /** Before anybody notices, while they do, and beyond each of the documented limits. */
    private static final List<Integer> PAUSES_MILLIS = List.of(200, 1_500, 3_000, 6_000, 15_000, 36_000, 60_000);

    private final Story story;
    private final SplittableRandom random;
    private PlaneKind plane;

    public FaultWalk(Story story, PlaneKind first, long seed) {
        this.story = story;
        this.random = new SplittableRandom(seed);
        this.plane = first;
    }

    public void run(int steps) {
        for (int step = 0; step < steps; step++) {
            // Also those that were away during a swap, or have been restored.
            story.use(plane);
            step();
            story.pass(any(PAUSES_MILLIS) + random.nextLong(1_000));
            story.look(anyActing());
        }
        story.split(Set.of());
        story.now().troubles().forEach(trouble -> story.end(trouble.node(), trouble.fault()));
        story.pass(TUNNEL_MILLIS + HOOK_MILLIS);
        story.look();
    }

    private void step() {
        Situation now = story.now();
        if (random.nextInt(MAX_TROUBLES) < now.troubles().size() + (now.side().isEmpty() ? 0 : 1)) {
            mend(now);
            return;
        }
        switch (random.nextInt(12)) {
            case 0, 1 ->
                story.split(new TreeSet<>(
                        random.ints(1 + random.nextLong(4), 0, story.members().size() + 1)
                                .boxed()
                                .toList()));
            case 2 -> story.changeSetting(anyActing());
            case 3 -> story.restart(anyActing(), "restart");
            case 4 -> {
                plane = any(Stream.of(
                                PlaneKind.GOSSIP,
                                PlaneKind.GOSSIP,
                                PlaneKind.COORDINATOR,
                                PlaneKind.COORDINATOR,
                                PlaneKind.STATIC)
                        .filter(other -> other != plane)
                        .toList());
                story.use(plane);
            }
            default -> harm(now);
        }
    }

    private void harm(Situation now) {
        Fault fault = any(FAULTS);
        boolean isOfLink = fault == Fault.UNPLUGGED || fault == Fault.ROUTELESS;
        story.begin(
                any(IntStream.rangeClosed(
                                plane == PlaneKind.COORDINATOR ? Site.COORDINATOR : 1,
                                story.members().size())
                        .filter(node -> isOfLink ? now.isOnline(node) : now.acts(node))
                        .boxed()
                        .toList()),
                fault);
    }

    private void mend(Situation now) {
        if (now.troubles().isEmpty() || (!now.side().isEmpty() && random.nextBoolean())) {
            story.split(Set.of());
            return;
        }
        Situation.Trouble trouble = any(List.copyOf(now.troubles()));
        if (trouble.node() != Site.COORDINATOR && !now.runs(trouble.node())) {
            story.backUpOrRestore(trouble.node());
        }
        story.end(trouble.node(), trouble.fault());
    }

    private int anyActing() {
        return any(story.members().stream().filter(story.now()::acts).toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
