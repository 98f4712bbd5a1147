package dev.weft.agent.path;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Place;
import dev.weft.agent.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * What a walk can do to the paths between members. Each move returns what it did, in words. None changes who is a
 * member or who is awake. Those that take the members choose among the awake ones.
 */
public final class PathMoves {
    /** Every walk should have a pair that has to punch, and pairs that need the relay. */
    private static final List<Kind> FIRST = List.of(Kind.TRANSLATING, Kind.EASY, Kind.SYMMETRIC);

    private static final String NO_PAIR = "no two members are behind routers";

    private final List<Kind> measured = new MeasuredMatrix().kinds();
    private final World world;
    private final SplittableRandom random;
    private final List<SteadyTraffic> traffic = new ArrayList<>();

    private int places;

    public PathMoves(World world) {
        this.world = world;
        random = world.random();
    }

    /** A new place for a member that is no hub. */
    public Place nextPlace() {
        if (places < FIRST.size()) {
            return world.place(FIRST.get(places++));
        }
        return world.place(random.nextInt(4) == 0 ? Kind.TRANSLATING : any(measured));
    }

    /** Moves a machine that is no hub to a new place, or into a member's LAN. */
    public String move(Node node, List<Node> members) {
        Place other = any(members).place();
        boolean isVisit = other.kind() == Kind.EASY || other.kind() == Kind.SYMMETRIC;
        node.moveTo(isVisit ? other : nextPlace());
        return node + " moves to " + (isVisit ? "a member's LAN, " : "")
                + node.place().kind();
    }

    /** A hub gets new addresses, and so does the name in its {@code tcpUrl}. */
    public String moveHub(Node hub, String hostName) {
        hub.moveTo(world.place(hub.place().kind()));
        world.name(hostName, hub.outerAddress());

        return hub + " gets new addresses";
    }

    public String rebootRouter(Node node) {
        boolean isRenumbered = random.nextBoolean();
        node.place().rebootRouter(isRenumbered);
        return node + "'s router reboots" + (isRenumbered ? " with a new address" : "");
    }

    public String rotateKey(Node node) {
        return node + " changes its key: "
                + node.attempt("", List.of("rotate-key")).all().strip();
    }

    /** The routes prefer the second uplink while it is there. */
    public String useSecondUplink(Node node) {
        // Its range is that of no home, which a machine could not tell from its first.
        Place second = world.place(node.place().kind() == Kind.SYMMETRIC ? Kind.EASY : Kind.SYMMETRIC);
        node.plug(second);
        world.run(Duration.ofSeconds(random.nextInt(1, 40)));
        node.unplug(second);
        return node + " had a second uplink, " + second.kind();
    }

    /** Nothing gets through between two members that go on sending, until {@link #stopTraffic}. Ends any loss. */
    public String disturbTraffic(List<Node> members) {
        List<Pair> pairs = behindRouters(members);
        if (pairs.isEmpty()) {
            return NO_PAIR;
        }
        Pair pair = choose(pairs, Pair::mustBeDirect);
        traffic.add(new SteadyTraffic(world, pair.from(), pair.to()));
        boolean isBothWays = random.nextBoolean();
        if (isBothWays) {
            traffic.add(new SteadyTraffic(world, pair.to(), pair.from()));
        }
        var ends = List.of(pair.from().outerAddress(), pair.to().outerAddress());
        world.drop((from, to) -> ends.contains(from.address()) && ends.contains(to.address()));
        world.run(Duration.ofSeconds(random.nextInt(15, 90)));
        world.lose(0);
        return "steady traffic " + (isBothWays ? "both ways" : "one way") + " was disturbed, from " + pair;
    }

    /** Call it when the paths have been found, since they must be found under that traffic. */
    public void stopTraffic() {
        traffic.forEach(SteadyTraffic::stop);
        traffic.clear();
    }

    /** Prefers a pair for which that VPN looks better than its relay. */
    public String shareVpn(List<Node> members) {
        List<Pair> pairs = behindRouters(members);
        if (pairs.isEmpty()) {
            return NO_PAIR;
        }
        Pair joined = choose(pairs, pair -> !pair.mustBeDirect());
        joined.from().shareVpnWith(joined.to());
        joined.to().shareVpnWith(joined.from());
        return "another VPN joins " + joined;
    }

    /** Prefers a router whose ports only the peers can tell. */
    public String renumberRouter(List<Node> members) {
        List<Pair> pairs = behindRouters(members);
        if (pairs.isEmpty()) {
            return NO_PAIR;
        }
        Node node = choose(pairs, pair -> pair.from().place().kind() == Kind.TRANSLATING)
                .from();
        node.place().rebootRouter(true);
        return node + " gets a new outer address";
    }

    /** The address of the hub that the machine can use. */
    public static String addressFor(Node node, Node hub) {
        return (node.place().kind() == Kind.IPV6_ONLY
                        ? hub.place().lastIpv6().orElseGet(hub::outerAddress)
                        : hub.outerAddress())
                .getHostAddress();
    }

    private static List<Pair> behindRouters(List<Node> members) {
        return Pair.among(members.stream()
                .filter(node -> !node.outerAddress().equals(node.address()))
                .toList());
    }

    private Pair choose(List<Pair> pairs, Predicate<Pair> isPreferred) {
        List<Pair> preferred = pairs.stream().filter(isPreferred).toList();
        return any(preferred.isEmpty() ? pairs : preferred);
    }

    private <T> T any(List<T> choice) {
        return choice.get(random.nextInt(choice.size()));
    }
}
