package dev.weft.agent.reconcile;

import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.agent.reconcile.tunnel.HandshakeWatch;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sends the first packet into a tunnel, so that its session begins at once. */
record SessionStarts(Machine machine, HandshakeWatch watch, SteadyTime clock) {
    /**
     * The peer may have forgotten our session, or may not know us yet. So each side sends when it starts or adds a
     * peer, and the later one gets a response. Otherwise the session stalls for 15 s.
     */
    void begin(Desired desired, Set<PublicKey32> keys, Predicate<PublicKey32> hasNoSession) {
        if (keys.isEmpty()) {
            return;
        }
        watch.added(keys.stream().filter(hasNoSession).toList(), clock.monotonicMillis());
        send(desired.peers().values().stream().filter(peer -> keys.contains(peer.key())));
    }

    void send(Stream<DesiredPeer> peers) {
        machine.nudge(
                peers.flatMap(peer -> peer.meshAddresses().stream().limit(1)).toList());
    }
}
