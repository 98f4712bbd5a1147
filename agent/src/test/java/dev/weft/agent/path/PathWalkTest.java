package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.simulated.Kind;
import dev.weft.agent.path.simulated.Node;
import dev.weft.agent.path.simulated.Place;
import dev.weft.agent.path.simulated.SteadyTraffic;
import dev.weft.agent.path.simulated.World;
import dev.weft.controlplane.MemberStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeded walks of a hub and five machines. After a few events the network rests, and must then keep the times that the
 * manual states, and have paths as good as after a fresh start of all machines in the same places. {@code -Dpaths.seed}
 * is the first seed, and {@code -Dpaths.seeds} their number.
 */
@Tag("slow")
class PathWalkTest {
    private static final int MACHINES = 5;
    private static final int EPISODES = 5;
    private static final Duration ANY_PATH = Duration.ofSeconds(60);
    private static final Duration BEST_PATH = Duration.ofMinutes(2);

    /** Longer than a session lasts. */
    private static final Duration STEADY = Duration.ofSeconds(200);

    private static final Set<Kind> OPEN = Set.of(Kind.PUBLIC, Kind.DUAL_STACK, Kind.ONE_TO_ONE, Kind.PORT_FORWARD);

    /** Every walk begins with a pair that has to punch, and with pairs that need the relay. */
    private static final List<Kind> FIRST = List.of(Kind.TRANSLATING, Kind.EASY, Kind.SYMMETRIC);

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("paths.seed", 1), seed -> seed + 1)
                .limit(Long.getLong("paths.seeds", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyPairFindsItsBestPathAndKeepsIt(long seed, @TempDir Path folder) throws IOException {
        try (World world = new World(folder, seed)) {
            Walk walk = new Walk(world, seed);
            for (int episode = 0; episode < EPISODES; episode++) {
                if (episode > 0) {
                    walk.stir();
                }
                walk.tempt(episode % 2 == 0);
                walk.rest();
                // A fresh start ends the history, which should have time to grow.
                if (episode % 3 == 1) {
                    walk.compareWithFreshStart();
                }
            }
        }
    }

    private record Pair(Node from, Node to) {
        @Override
        public String toString() {
            return "%s (%s) to %s (%s) at %s"
                    .formatted(from, from.place().kind(), to, to.place().kind(), from.endpointOf(to));
        }
    }

    private static final class Walk {
        private final MeasuredMatrix measured = new MeasuredMatrix();
        private final World world;
        private final SplittableRandom random;
        private final Node hub;
        private final Duration roundTrip;
        private final List<SteadyTraffic> traffic = new ArrayList<>();
        private final List<Node> machines = new ArrayList<>();
        private final Set<Node> lostTheHub = new HashSet<>();
        private final Set<Place> shared = new HashSet<>();
        private final List<String> story = new ArrayList<>();

        Walk(World world, long seed) throws IOException {
            this.world = world;
            random = new SplittableRandom(seed);
            story.add("seed " + seed);
            roundTrip = Duration.ofMillis(random.nextInt(4) == 0 ? random.nextInt(200, 2_001) : random.nextInt(2, 200));
            tell("round trips take " + roundTrip.toMillis() + " ms");
            world.setRoundTrip(roundTrip);
            hub = world.add("hub", world.place(Kind.DUAL_STACK), World.HUB);
            while (machines.size() < MACHINES) {
                Place place = machines.size() < FIRST.size() ? world.place(FIRST.get(machines.size())) : anyPlace();
                machines.add(world.add("m" + machines.size(), place, ""));
                world.run(Duration.ofSeconds(10));
            }
        }

        private Place anyPlace() {
            return world.place(
                    random.nextInt(4) == 0
                            ? Kind.TRANSLATING
                            : measured.kinds()
                                    .get(random.nextInt(measured.kinds().size())));
        }

        private void tell(String event) {
            story.add(world.millis() + " " + event);
            world.log("WALK " + event);
        }

        void stir() {
            world.lose(random.nextBoolean() ? 0 : 10);
            for (int events = random.nextInt(1, 5); events > 0; events--) {
                Node node = machines.get(random.nextInt(MACHINES));
                tell(node + (node.isAwake() ? change(node) : wake(node)));
                world.run(Duration.ofMillis(random.nextInt(20_000)));
            }
            world.lose(0);
        }

        /** Does the things after which a wrong state can keep itself alive. */
        void tempt(boolean isBothWays) {
            List<Pair> pairs = pairs().stream()
                    .filter(pair -> !pair.from.equals(hub) && !pair.to.equals(hub))
                    .toList();
            if (pairs.isEmpty()) {
                return;
            }
            disturbTraffic(choose(pairs, this::mustBeDirect), isBothWays);
            Pair joined = choose(pairs, pair -> !mustBeDirect(pair));
            joined.from.shareVpnWith(joined.to);
            joined.to.shareVpnWith(joined.from);
            tell("another VPN joins " + joined);
            Node node = choose(pairs, pair -> pair.from.place().kind() == Kind.TRANSLATING).from;
            node.place().rebootRouter(true);
            tell(node + " gets a new outer address");
        }

        private Pair choose(List<Pair> pairs, Predicate<Pair> isPreferred) {
            List<Pair> preferred = pairs.stream().filter(isPreferred).toList();
            List<Pair> choice = preferred.isEmpty() ? pairs : preferred;
            return choice.get(random.nextInt(choice.size()));
        }

        private void disturbTraffic(Pair pair, boolean isBothWays) {
            traffic.add(new SteadyTraffic(pair.from, pair.to));
            if (isBothWays) {
                traffic.add(new SteadyTraffic(pair.to, pair.from));
            }
            tell("traffic in " + traffic.size() + " directions is disturbed, from " + pair);
            Set<String> ends = new HashSet<>(pair.from.announced());
            ends.addAll(pair.to.announced());
            world.drop((from, to) -> ends.contains(from.address().getHostAddress())
                    && ends.contains(to.address().getHostAddress()));
            world.run(Duration.ofSeconds(random.nextInt(15, 90)));
            world.lose(0);
        }

        private String wake(Node node) {
            boolean isLate = random.nextBoolean();
            if (isLate) {
                // A newcomer's invite would expire.
                world.run(Duration.ofSeconds(30));
                world.skip(Duration.ofDays(90));
                world.run(Duration.ofMinutes(1));
            }
            node.wake();
            return (isLate ? " wakes after months" : " wakes") + (random.nextBoolean() ? move(node) : "");
        }

        private String move(Node node) {
            Place other = machines.get(random.nextInt(MACHINES)).place();
            if (other.kind() == Kind.EASY || other.kind() == Kind.SYMMETRIC) {
                shared.add(other);
                node.moveTo(other);
                return " moves into a member's LAN";
            }
            node.moveTo(anyPlace());
            return " moves to " + node.place().kind();
        }

        private String change(Node node) {
            switch (hub.shows(node, MemberStatus.ALIVE) ? random.nextInt(11) : 0) {
                case 0, 1, 2 -> {
                    return move(node);
                }
                case 3, 4 -> {
                    node.sleep();
                    return " sleeps";
                }
                case 5 -> {
                    node.rotateKey();
                    return " changes its key";
                }
                case 6 -> {
                    boolean isRenumbered = random.nextBoolean();
                    node.place().rebootRouter(isRenumbered);
                    return "'s router reboots" + (isRenumbered ? " with a new address" : "");
                }
                case 7 -> {
                    node.cutPower();
                    world.run(Duration.ofSeconds(random.nextInt(60)));
                    node.powerOn();
                    return " has rebooted";
                }
                case 8 -> {
                    node.killAgent();
                    world.run(Duration.ofSeconds(random.nextInt(60)));
                    node.startAgent();
                    return "'s agent was killed and runs again";
                }
                case 9 -> {
                    boolean isRebuilt = !OPEN.contains(node.place().kind()) && random.nextBoolean();
                    if (isRebuilt) {
                        shared.add(node.place());
                    }
                    machines.set(machines.indexOf(node), world.replace(node, isRebuilt ? node.place() : anyPlace()));
                    world.run(Duration.ofSeconds(15));
                    return isRebuilt ? " was rebuilt" : " was replaced";
                }
                default -> {
                    hub.moveTo(world.place(Kind.DUAL_STACK));
                    lostTheHub.addAll(machines);
                    world.run(Duration.ofSeconds(60));
                    return " waits while the hub moves";
                }
            }
        }

        /**
         * Linux gives a new flow the outer port of the latest one. So once a second machine or an unsolicited packet
         * has displaced a port, a router acts like a symmetric NAT.
         */
        private boolean keepsPorts(Place place) {
            return !shared.contains(place) && place.kind() != Kind.ACCEPTING;
        }

        private boolean mustBeDirect(Pair pair) {
            Place here = pair.from.place();
            Place there = pair.to.place();
            if (pair.from.equals(hub) || pair.to.equals(hub) || here.equals(there)) {
                return true;
            }
            return measured.isDirect(measuredAs(here), measuredAs(there))
                    && (OPEN.contains(here.kind())
                            || OPEN.contains(there.kind())
                            || (keepsPorts(here) && keepsPorts(there)));
        }

        private static Kind measuredAs(Place place) {
            return place.kind() == Kind.TRANSLATING ? Kind.EASY : place.kind();
        }

        private List<Node> awake() {
            return Stream.concat(Stream.of(hub), machines.stream())
                    .filter(Node::isAwake)
                    .toList();
        }

        private List<Pair> pairs() {
            return awake().stream()
                    .flatMap(from ->
                            awake().stream().filter(to -> !to.equals(from)).map(to -> new Pair(from, to)))
                    .toList();
        }

        /** The routers forget too. Where ports can be displaced, the order of the first packets decides, also then. */
        void compareWithFreshStart() {
            List<Node> awake = awake();
            List<Pair> relayed = pairs().stream()
                    .filter(pair -> pair.from.isRelayedTo(pair.to)
                            && keepsPorts(pair.from.place())
                            && keepsPorts(pair.to.place()))
                    .toList();
            Map<Node, Set<String>> announced = awake.stream().collect(Collectors.toMap(node -> node, Node::announced));
            tell("fresh start");
            awake.forEach(Node::cutPower);
            awake.forEach(node -> node.place().rebootRouter(false));
            for (Node node : awake) {
                world.run(Duration.ofSeconds(3));
                node.powerOn();
            }
            world.run(ANY_PATH);
            assertThat(unanswered(unanswered(pairs())))
                    .as("unanswered after a fresh start: %s", story)
                    .isEmpty();
            assertThat(relayed.stream().filter(pair -> !pair.from.isRelayedTo(pair.to)))
                    .as("direct only after a fresh start: %s", story)
                    .isEmpty();
            awake.forEach(node -> assertThat(announced.get(node))
                    .as("what %s announced before a fresh start: %s", node, story)
                    .isEqualTo(node.announced()));
        }

        void rest() {
            awake().stream().filter(lostTheHub::remove).forEach(node -> node.locate(hub));
            List<Pair> pairs = pairs();
            tell("rest");
            long start = world.millis();
            await("any path", start, ANY_PATH, () -> unanswered(pairs));
            await(
                    "the best path",
                    start,
                    BEST_PATH,
                    () -> Stream.concat(
                                    unanswered(pairs).stream(),
                                    pairs.stream()
                                            .filter(pair -> pair.from.isInVpnTo(pair.to)
                                                    || (mustBeDirect(pair) && pair.from.isRelayedTo(pair.to))))
                            .toList());
            List<Pair> direct = pairs.stream()
                    .filter(pair -> !pair.from.isRelayedTo(pair.to))
                    .toList();
            for (long end = world.millis() + STEADY.toMillis(); world.millis() < end; ) {
                world.run(Duration.ofSeconds(random.nextInt(40)));
                // A trial of a path that only looks better may cost one ping.
                assertThat(unanswered(unanswered(pairs)))
                        .as("unanswered at %d: %s", world.millis(), story)
                        .isEmpty();
                assertThat(direct.stream().filter(pair -> pair.from.isRelayedTo(pair.to)))
                        .as("relayed again at %d: %s", world.millis(), story)
                        .isEmpty();
                traffic.forEach(SteadyTraffic::stop);
                traffic.clear();
            }
        }

        private void await(String what, long startMillis, Duration limit, Supplier<List<Pair>> lacking) {
            List<Pair> left = lacking.get();
            while (!left.isEmpty() && world.millis() - startMillis < limit.toMillis()) {
                left = lacking.get();
            }
            assertThat(left)
                    .as("without %s at %d: %s", what, world.millis(), story)
                    .isEmpty();
            System.out.println("measured: " + what + " after " + (world.millis() - startMillis) / 1_000 + " s");
        }

        private List<Pair> unanswered(List<Pair> pairs) {
            List<Pair> left = new ArrayList<>(pairs);
            for (Pair pair : pairs) {
                pair.from.ping(pair.to, () -> left.remove(pair));
                world.run(Duration.ofMillis(random.nextInt(60)));
            }
            world.run(roundTrip.multipliedBy(2).plusMillis(600));
            return List.copyOf(left);
        }
    }
}
