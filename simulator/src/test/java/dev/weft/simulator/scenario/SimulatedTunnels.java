package dev.weft.simulator.scenario;

import dev.weft.controlplane.Member;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Tunnels between pairs of nodes. Datagrams to a mesh address reach the other end as long as the tunnel works. */
public final class SimulatedTunnels {
    private static final long REMEMBERED_MILLIS = 120_000;
    private final Set<String> working = new HashSet<>();
    /** When each tunnel last delivered a datagram, per direction. */
    private final Map<String, Long> heardAt = new HashMap<>();

    /** Nodes whose firewall drops IPv6 that comes out of a tunnel. */
    public final Set<Integer> droppingIpv6 = new HashSet<>();

    /** Whether the firewalls are stateful and admit replies for two minutes after an outgoing datagram. */
    public boolean lettingAnswersIn;

    private final Map<String, Long> ipv6SentAt = new HashMap<>();

    private double loss;
    private RandomGenerator chance = new SplittableRandom(0);

    /** Sets the fraction of datagrams that are lost in each direction. */
    public void lose(double share, RandomGenerator random) {
        loss = share;
        chance = random;
    }

    /** The time since {@code to} last received a datagram from {@code from}. */
    public long quietMillis(SimulatedNode from, SimulatedNode to, long now) {
        return now - heardAt.getOrDefault(pathKey(from, to), 0L);
    }

    public void set(SimulatedNode one, SimulatedNode two, boolean works) {
        if (works) {
            working.add(pathKey(one, two));
            working.add(pathKey(two, one));
        } else {
            working.remove(pathKey(one, two));
            working.remove(pathKey(two, one));
        }
    }

    /** Whether the node knows this address as a member's mesh address. */
    public boolean isInside(SimulatedNode from, InetAddress address) {
        return to(from, address).isPresent();
    }

    /** The other end; null when the tunnel does not work, or when the datagram is lost. */
    @Nullable
    public SimulatedNode leadsTo(SimulatedNode from, InetAddress address, Iterable<SimulatedNode> nodes, long now) {
        Member member = to(from, address).orElseThrow();
        boolean isIpv6 = address instanceof Inet6Address;
        for (SimulatedNode node : nodes) {
            if (node.id.equals(member.id())
                    && working.contains(pathKey(from, node))
                    && !(isIpv6 && isDropped(from, node, now))
                    && chance.nextDouble() >= loss) {
                heardAt.put(pathKey(from, node), now);
                return node;
            }
        }
        return null;
    }

    private boolean isDropped(SimulatedNode from, SimulatedNode to, long now) {
        ipv6SentAt.put(pathKey(from, to), now);
        boolean isAnswer = lettingAnswersIn
                && now - ipv6SentAt.getOrDefault(pathKey(to, from), -REMEMBERED_MILLIS) < REMEMBERED_MILLIS;
        return droppingIpv6.contains(to.index) && !isAnswer;
    }

    /** The source address that the receiver sees when the node sends to {@code to}. */
    public InetSocketAddress seenAt(SimulatedNode node, InetAddress to) {
        Member self = node.core().shownView().member(node.id).orElseThrow();
        InetAddress address = to instanceof Inet6Address ? self.meshIp6() : Objects.requireNonNull(self.meshIp4());
        return new InetSocketAddress(address, node.address.getPort());
    }

    private static Optional<Member> to(SimulatedNode from, InetAddress address) {
        return from.core().shownView().members().stream()
                .filter(member -> address.equals(member.meshIp4()) || address.equals(member.meshIp6()))
                .findFirst();
    }

    private static String pathKey(SimulatedNode from, SimulatedNode to) {
        return from.index + ">" + to.index;
    }
}
