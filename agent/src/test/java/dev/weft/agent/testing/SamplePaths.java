package dev.weft.agent.testing;

import dev.weft.agent.path.TunnelState;
import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Paths as the reconciler reports them, and the members at their ends. */
public final class SamplePaths {
    private static final Optional<Instant> HANDSHAKE = Optional.of(Instant.parse("2026-01-02T03:04:06Z"));

    private SamplePaths() {}

    /** What node1 sees: node2 in this state, and node3 alive. */
    public static Snapshot seeing(MemberStatus status, Observation.Reason reason, boolean isMissed) {
        Member second = Samples.member(2, "node2", status);
        Snapshot plain = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE), second, Samples.member(3, "node3", MemberStatus.ALIVE));
        Account account =
                new Account(second.incarnation(), Observation.of(second).because(reason), List.of(), isMissed, false);
        return new Snapshot(
                plain.version(),
                plain.self(),
                plain.standing(),
                plain.view(),
                plain.reach(),
                Map.of(second.id(), account));
    }

    public static TunnelState direct(TunnelState.Status status) {
        return new TunnelState(
                status,
                status == TunnelState.Status.UP ? HANDSHAKE : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                10,
                20,
                List.of());
    }

    public static TunnelState relayed(PublicKey32 relay) {
        return new TunnelState(
                TunnelState.Status.RELAYED,
                HANDSHAKE,
                Optional.empty(),
                Optional.of(relay),
                true,
                false,
                10,
                20,
                List.of("198.18.0.2:51820 has not answered."));
    }
}
