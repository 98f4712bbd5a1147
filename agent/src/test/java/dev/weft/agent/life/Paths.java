package dev.weft.agent.life;

import dev.weft.agent.path.PathJudge;
import dev.weft.agent.path.PathMoves;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.truth.Condition;
import dev.weft.agent.truth.Judge;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Story;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.World;
import dev.weft.controlplane.planes.PlaneKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Brings the {@link PathMoves} and the {@link PathJudge} into a life, and tells the chronicle what they do. */
final class Paths implements Judge {
    private static final String HUB_NAME = "cloud.example.org";

    private final World world;
    private final Story story;
    private final Walker walker;
    private final Caretaker user;
    private final PathMoves moves;
    private final int hub;
    private final List<Integer> roamers;
    private final boolean hasNats;

    /** The first of {@code own} is the hub, and the others roam. */
    Paths(
            World world,
            Story story,
            Walker walker,
            Caretaker user,
            PathMoves moves,
            List<Integer> own,
            boolean hasNats) {
        this.world = world;
        this.story = story;
        this.walker = walker;
        this.user = user;
        this.moves = moves;
        this.hasNats = hasNats;
        hub = own.get(0);
        roamers = own.subList(1, own.size());
        story.mark(List.of(hub), Condition.RELAY, true);
        walker.add(1, this::rotateKey);
        if (hasNats) {
            story.note("", story.members(), now -> now.with(roamers, Condition.HIDDEN, true), () -> {});
            walker.add(4, () -> withRoamer(node -> moves.move(node, nodes(roamers))));
            walker.add(2, () -> withRoamer(moves::rebootRouter));
            walker.add(1, () -> withRoamer(moves::useSecondUplink));
            walker.add(1, this::moveHub);
            walker.add(2, this::killRelay);
        }
    }

    /** A relay that machines without IPv4 or without UDP reach too. */
    static Machine hub(WorldStage stage, String name) {
        Machine hub = stage.machine(name, Kind.DUAL_STACK);
        stage.world.name(HUB_NAME, hub.outerAddress());
        return hub.configure(Site.hook(hub), "relay = true", "tcpUrl = \"wss://" + HUB_NAME + "\"");
    }

    private Node node(int number) {
        return WorldStage.node(story.site.machine(number));
    }

    private List<Node> nodes(List<Integer> numbers) {
        return numbers.stream().map(this::node).toList();
    }

    private boolean isUp(int number) {
        return story.now().acts(number) && story.now().isOnline(number);
    }

    /** The move says what it has done only afterwards. */
    private void disturb(List<Integer> numbers, Supplier<String> move) {
        List<String> done = new ArrayList<>();
        story.during("", numbers, Condition.LOSSY, () -> done.add(move.get()));
        story.note(done.get(0), List.of(), now -> now, () -> {});
    }

    private void withRoamer(Function<Node, String> move) {
        int number = walker.any(roamers);
        if (isUp(number)) {
            Node node = node(number);
            // Those in its LAN have the same router.
            disturb(
                    roamers.stream()
                            .filter(other -> node(other).place().equals(node.place()))
                            .toList(),
                    () -> move.apply(node));
            story.mark(
                    List.of(number),
                    Condition.REMOTE,
                    List.of(Kind.IPV6_ONLY, Kind.NO_UDP).contains(node.place().kind()));
        }
    }

    /** A members file does not follow a new key or address. */
    private boolean allLearnNews() {
        return story.members().stream().noneMatch(node -> story.now().plane(node) == PlaneKind.STATIC);
    }

    private void rotateKey() {
        int number = walker.any(roamers);
        if (isUp(number) && allLearnNews()) {
            // Until the rest, some may not have heard of it.
            story.mark(List.of(number), Condition.UNHEARD, true);
            disturb(List.of(number), () -> moves.rotateKey(node(number)));
        }
    }

    /** Those that reach nobody else need {@code weft locate}, which the user pastes when the network rests. */
    private void moveHub() {
        if (isUp(hub)) {
            story.mark(List.of(hub), Condition.UNHEARD, true);
            disturb(List.of(hub), () -> moves.moveHub(node(hub), HUB_NAME));
        }
    }

    private void killRelay() {
        if (isUp(hub)) {
            walker.harm(hub, Fault.POWERLESS);
        }
    }

    /** Does one of the things after which a wrong state can keep itself alive. */
    void tempt() {
        if (hasNats) {
            Function<List<Node>, String> move =
                    walker.any(List.of(moves::disturbTraffic, moves::shareVpn, moves::renumberRouter));
            disturb(roamers, () -> move.apply(nodes(roamers)));
        }
    }

    @Override
    public void atRest() {
        List<Node> members = nodes(story.members());
        if (story.now().has(hub, Condition.UNHEARD)) {
            user.follow(story.site.machine(hub));
        }
        story.note("", story.members(), now -> now.with(story.members(), Condition.UNHEARD, false), () -> {});
        new PathJudge(world, members).pathsAreFound();
        moves.stopTraffic();
    }

    /** These take long, and the second reboots all machines behind the other judges' backs. */
    void judgeToTheEnd() {
        if (hasNats && walker.random.nextBoolean()) {
            PathJudge judge = new PathJudge(world, nodes(story.members()));
            judge.pathsAreFound();
            judge.pathsAreKept();
            judge.freshStartIsNoBetter();
        }
    }
}
