package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds a network at rest to the paths and times that the manual states. It knows where the members are, what their
 * settings files say and who is awake, and it sees packets and what the agents answer. Make one when a rest begins,
 * with all cables in and nothing dropped.
 */
public final class PathJudge {
    private static final Duration ANY_PATH = Duration.ofSeconds(60);
    private static final Duration BEST_PATH = Duration.ofMinutes(2);

    /** Longer than a session lasts. */
    private static final Duration STEADY = Duration.ofSeconds(200);

    private final World world;
    private final SplittableRandom random;
    private final List<Node> awake;
    private final List<Pair> pairs;
    private final long startMillis;

    /** Judges those of the network's current members that are awake. */
    public PathJudge(World world, List<Node> members) {
        this.world = world;
        random = world.random();
        awake = members.stream().filter(Node::isAwake).toList();
        pairs = Pair.among(awake).stream()
                .filter(pair -> pair.canHavePath(awake))
                .toList();
        startMillis = world.millis();
    }

    /** Each pair that can have a path gets one, then its best, and is shown with it. Returns as soon as that is so. */
    public void pathsAreFound() {
        await("any path", ANY_PATH, () -> unanswered(pairs));
        await(
                "the best path",
                BEST_PATH,
                () -> Stream.concat(
                                unanswered(pairs).stream(),
                                pairs.stream()
                                        .filter(pair -> pair.from().isInVpnTo(pair.to())
                                                || (pair.mustBeDirect() && pair.isRelayed())))
                        .toList());
        await("its path shown", BEST_PATH, this::misreported);
    }

    /** The paths that were found outlast a session, and no direct one goes back to a relay. */
    public void pathsAreKept() {
        List<Pair> direct = pairs.stream().filter(pair -> !pair.isRelayed()).toList();
        for (long end = world.millis() + STEADY.toMillis(); world.millis() < end; ) {
            world.run(Duration.ofSeconds(random.nextInt(40)));
            allAnswer("at rest");
            assertThat(direct.stream().filter(Pair::isRelayed))
                    .as("relayed again at %d", world.millis())
                    .isEmpty();
        }
    }

    /**
     * Reboots all machines and routers, once the paths have been found. That must give no better path, and the same
     * announced addresses. Where ports can be displaced, the order of the first packets decides, also then.
     */
    public void freshStartIsNoBetter() {
        List<Pair> relayed = pairs.stream()
                .filter(pair -> pair.isRelayed() && pair.keepsPorts())
                .toList();
        Map<Node, Set<String>> announced = announced();
        awake.forEach(Node::cutPower);
        awake.forEach(node -> node.place().rebootRouter(false));
        for (Node node : awake) {
            world.run(Duration.ofSeconds(3));
            node.powerOn();
        }
        world.run(ANY_PATH);
        allAnswer("after a fresh start");
        assertThat(relayed.stream().filter(pair -> !pair.isRelayed()))
                .as("direct only after a fresh start")
                .isEmpty();
        assertThat(announced).as("announced before a fresh start").isEqualTo(announced());
    }

    private Map<Node, Set<String>> announced() {
        Map<Node, Set<String>> all = new LinkedHashMap<>();
        pairs.stream()
                .map(Pair::from)
                .distinct()
                .forEach(node -> all.put(node, Shown.by(node).announced()));
        return all;
    }

    /** A trial of a path that only looks better may cost one ping. */
    private void allAnswer(String when) {
        assertThat(unanswered(unanswered(pairs)))
                .as("unanswered %s, at %d", when, world.millis())
                .isEmpty();
    }

    private List<String> misreported() {
        List<String> wrong = new ArrayList<>();
        for (Node node : awake) {
            Shown shown = Shown.by(node);
            for (Pair pair : pairs) {
                String state = shown.tunnel(pair.to()).state();
                if (pair.from().equals(node) && !state.equals(pair.isRelayed() ? TunnelJson.RELAYED : TunnelJson.UP)) {
                    wrong.add(pair + " is shown as " + state);
                }
            }
        }
        if (!wrong.isEmpty()) {
            unanswered(pairs);
        }
        return wrong;
    }

    private void await(String what, Duration limit, Supplier<List<?>> lacking) {
        List<?> left = lacking.get();
        while (!left.isEmpty() && world.millis() - startMillis < limit.toMillis()) {
            left = lacking.get();
        }
        assertThat(left).as("without %s at %d", what, world.millis()).isEmpty();
        world.log("measured: " + what + " after " + (world.millis() - startMillis) / 1_000 + " s");
    }

    private List<Pair> unanswered(List<Pair> asked) {
        List<Pair> left = new ArrayList<>(asked);
        for (Pair pair : asked) {
            pair.from().ping(pair.to(), () -> left.remove(pair));
            world.run(Duration.ofMillis(random.nextInt(60)));
        }
        world.run(world.roundTrip().multipliedBy(2).plusMillis(600));
        return List.copyOf(left);
    }
}
