package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reports to the control plane the peer endpoints that WireGuard sees and the peers it cannot reach. */
public final class PathReports {
    /** An unchanged report is repeated after this time, since the receiver may not have been listening yet. */
    static final long REPEAT_MILLIS = 10_000;

    private final PathWatch watch = new PathWatch();
    private volatile Consumer<DataPath> listener = path -> {};
    private volatile DataPath last = DataPath.NONE;
    private long reportedMillis = Long.MIN_VALUE / 2;

    public void onChange(Consumer<DataPath> newListener) {
        listener = newListener;
    }

    /** Members that got no session in the expected time. */
    public SortedSet<NodeId> unreached() {
        return last.unreached();
    }

    /** Records peers whose session was dropped because it received nothing. */
    public void dead(Collection<PublicKey32> keys, long nowMillis) {
        keys.forEach(key -> watch.isDead(key, nowMillis));
    }

    /** Reports these peers as quiet until the next report, so that their tunnels are probed. */
    public void requestProbes(Collection<PublicKey32> keys, View view) {
        DataPath before = last;
        TreeSet<NodeId> quiet = new TreeSet<>(before.quiet());
        view.members().stream()
                .filter(member -> keys.contains(member.wireguardKey()))
                .map(Member::id)
                .forEach(quiet::add);
        last = new DataPath(before.sessions(), before.unreached(), quiet, before.mtu(), before.onDemand());
        listener.accept(last);
    }

    /**
     * Checks the current peers and reports their paths.
     *
     * @param quietPeers peers with unanswered traffic
     */
    public void observe(
            View view,
            DesiredInterface desired,
            SortedMap<PublicKey32, PeerState> peers,
            Set<PublicKey32> quietPeers,
            IdleTunnels idle,
            long nowSeconds,
            long nowMillis) {
        // A nested session is not a direct path. It also shows that the other end has found none.
        SortedMap<PublicKey32, PeerState> direct = new TreeMap<>(peers);
        for (PeerState peer : peers.values()) {
            if (peer.hasSession(nowSeconds) && RelayPorts.isNested(peer, view)) {
                direct.remove(peer.key());
                watch.isDead(peer.key(), nowMillis);
            }
        }
        watch.observe(desired.peers(), direct, idle.idle(), nowSeconds, nowMillis);
        SortedMap<NodeId, Endpoint> sessions = new TreeMap<>();
        SortedSet<NodeId> unreached = new TreeSet<>();
        SortedSet<NodeId> quiet = new TreeSet<>();
        Set<NodeId> onDemand = new HashSet<>();
        Set<PublicKey32> ageing = MeteredSessions.due(view, desired.config().ownKey(), peers, idle, nowSeconds);
        for (Member member : view.members()) {
            PeerState peer = direct.get(member.wireguardKey());
            if (idle.isOnDemand(member.wireguardKey())) {
                onDemand.add(member.id());
            }
            if (quietPeers.contains(member.wireguardKey()) || ageing.contains(member.wireguardKey())) {
                quiet.add(member.id());
            }
            if (peer != null && peer.hasSession(nowSeconds)) {
                peer.endpoint().ifPresent(endpoint -> sessions.put(member.id(), endpoint));
            } else if (watch.unreached().contains(member.wireguardKey())) {
                unreached.add(member.id());
            }
        }
        DataPath now = new DataPath(sessions, unreached, quiet, desired.config().mtu(), onDemand);
        if (!now.equals(last) || nowMillis - reportedMillis >= REPEAT_MILLIS) {
            last = now;
            reportedMillis = nowMillis;
            listener.accept(now);
        }
    }
}
