package dev.weft.agent.life;

import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;
import static dev.weft.agent.truth.Chronicle.MENDING_MILLIS;
import static dev.weft.agent.truth.Chronicle.TUNNEL_MILLIS;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.truth.ActivityJudge;
import dev.weft.agent.truth.Condition;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Situation;
import dev.weft.agent.truth.Story;
import dev.weft.controlplane.planes.PlaneKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** Makes up a story from a seed. It knows the moves that any stage can play, and {@link Life} adds the others. */
public final class Walker {
    private static final int MAX_TROUBLES = 3;
    private static final String SPLIT = "split";

    /** Before anybody notices, while they do, and beyond each of the documented limits. */
    private static final List<Integer> PAUSES_MILLIS = List.of(200, 1_500, 3_000, 6_000, 15_000, 36_000, 60_000);

    private static final List<PlaneKind> PLANES =
            List.of(PlaneKind.GOSSIP, PlaneKind.GOSSIP, PlaneKind.COORDINATOR, PlaneKind.COORDINATOR, PlaneKind.STATIC);

    final SplittableRandom random;

    private final Story story;
    private final IntPredicate mayRestore;

    /** Each as often as its weight says. A move that makes no sense at its time does nothing. */
    private final List<Runnable> moves = new ArrayList<>();

    /** The troubles that are under way, and what ends each. */
    private final Map<String, Runnable> endings = new LinkedHashMap<>();

    private PlaneKind plane = PlaneKind.GOSSIP;

    /** It backs up and restores only the members that {@code mayRestore} accepts. */
    public Walker(Story story, long seed, IntPredicate mayRestore) {
        this.story = story;
        this.mayRestore = mayRestore;
        random = new SplittableRandom(seed);
        story.add(new ActivityJudge(story));
        for (Fault fault : Fault.values()) {
            add(3, () -> harm(fault));
        }
        add(4, this::split);
        add(2, () -> story.changeSetting(anyActing()));
        add(2, () -> story.restart(anyActing(), "restart"));
        add(3, this::killObserver);
        add(1, this::rollOut);
        add(2, () -> use(any(PLANES.stream().filter(other -> other != plane).toList())));
    }

    void add(int weight, Runnable move) {
        moves.addAll(Collections.nCopies(weight, move));
    }

    /** Begins a trouble unless one of that name is under way. A later step ends it. */
    void trouble(String name, Runnable beginning, Runnable ending) {
        if (endings.putIfAbsent(name, ending) == null) {
            beginning.run();
        }
    }

    /** Begins a trouble in the place of a split, since a stage has one set of cuts. */
    void cut(Runnable beginning, Runnable ending) {
        trouble(SPLIT, beginning, ending);
    }

    /** Swaps the plane of each member that can, and of the others when they are back. */
    public void use(PlaneKind next) {
        plane = next;
        story.use(plane);
    }

    void useAnyPlane() {
        use(any(PLANES));
    }

    /** Takes that many steps, and ends the troubles that are left. */
    public void stir(int steps) {
        for (int step = 0; step < steps; step++) {
            story.use(plane);
            if (random.nextInt(MAX_TROUBLES) < endings.size()) {
                endings.remove(any(List.copyOf(endings.keySet()))).run();
            } else {
                any(moves).run();
            }
            story.pass(any(PAUSES_MILLIS) + random.nextLong(1_000));
            story.look(anyActing());
            requireTruth();
        }
        List.copyOf(endings.keySet()).forEach(name -> endings.remove(name).run());
    }

    /** Lets the judges have the network at rest, for as long as the manual lets anything take. */
    public void rest() {
        // A members file is a copy that grows old, so nothing is promised to come right under it.
        // And a member that has moved out of its coordinator's reach is a fault that rightly stays on every status.
        boolean isStranded = story.members().stream()
                .anyMatch(node ->
                        story.now().has(node, Condition.REMOTE) && story.now().plane(node) == PlaneKind.COORDINATOR);
        use(plane == PlaneKind.STATIC || isStranded ? PlaneKind.GOSSIP : plane);
        story.use(
                PlaneKind.GOSSIP,
                story.members().stream()
                        .filter(node -> story.now().plane(node) == PlaneKind.STATIC)
                        .toList());
        boolean hasNats = story.members().stream().anyMatch(node -> story.now().has(node, Condition.HIDDEN));
        long end = story.site.stage.millis() + TUNNEL_MILLIS + (hasNats ? MENDING_MILLIS : HOOK_MILLIS);
        story.rest();
        story.pass(Math.max(0, end - story.site.stage.millis()));
        story.look();
        requireTruth();
    }

    void requireTruth() {
        story.requireTruth();
    }

    private void harm(Fault fault) {
        Situation now = story.now();
        boolean isOfLink = fault == Fault.UNPLUGGED || fault == Fault.ROUTELESS;
        List<Integer> nodes = new ArrayList<>(story.members());
        if (plane == PlaneKind.COORDINATOR) {
            nodes.add(Site.COORDINATOR);
        }
        nodes.removeIf(node -> now.has(node, Condition.ASLEEP) || !(isOfLink ? now.isOnline(node) : now.acts(node)));
        // A boot would bring the routes back.
        nodes.removeIf(node -> fault == Fault.POWERLESS && now.has(node, Condition.ROUTELESS));
        harm(any(nodes), fault);
    }

    void harm(int node, Fault fault) {
        trouble(node + " " + fault, () -> story.begin(node, fault), () -> {
            if (node != Site.COORDINATOR
                    && mayRestore.test(node)
                    && !story.now().runs(node)) {
                story.backUpOrRestore(node);
            }
            story.end(node, fault);
        });
    }

    /** Ends this fault before its time, if it is under way. */
    void mend(int node, Fault fault) {
        Optional.ofNullable(endings.remove(node + " " + fault)).ifPresent(Runnable::run);
    }

    private void split() {
        List<Integer> nodes = new ArrayList<>(story.members());
        nodes.add(Site.COORDINATOR);
        Set<Integer> side = new TreeSet<>();
        for (int draws = random.nextInt(1, 5); draws > 0; draws--) {
            side.add(any(nodes));
        }
        cut(() -> story.split(side), () -> story.split(Set.of()));
    }

    /** An observer ends while it notices a fault, writes it down, or has an alert waiting. */
    private void killObserver() {
        harm(any(List.of(Fault.KILLED, Fault.STOPPED, Fault.UNPLUGGED)));
        story.pass(random.nextLong(6_000));
        int observer = anyActing();
        if (random.nextBoolean()) {
            story.look(observer);
        }
        Fault end = story.now().isOnline(observer) && random.nextBoolean() ? Fault.POWERLESS : Fault.KILLED;
        story.begin(observer, end);
        story.pass(random.nextLong(3_000));
        story.end(observer, end);
    }

    /** As an upgrade does, it restarts one agent after the other. */
    private void rollOut() {
        for (int node : story.acting()) {
            story.restart(node, "restart");
            story.pass(random.nextLong(3_000));
        }
    }

    int anyActing() {
        return any(story.acting());
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
