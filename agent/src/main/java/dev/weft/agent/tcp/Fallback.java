package dev.weft.agent.tcp;

import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Backoff;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this machine needs TCP: while it has a direct tunnel over UDP to none of the members that offer TCP.
 * Neighbours in the same blocked network therefore do not count. It has no clock, thread or socket of its own.
 */
final class Fallback {
    /** UDP gets this long to work, after a start and after it has failed. */
    static final long GRACE_MILLIS = 3_000;

    /** UDP must work for this long before the connection is closed. */
    static final long STEADY_MILLIS = 10_000;

    /** A link is given up if it is not open after this long, or carries no tunnel for this long. */
    static final long NO_PROGRESS_MILLIS = 30_000;

    static final long FIRST_PAUSE_MILLIS = 1_000;
    static final long MAX_PAUSE_MILLIS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(Fallback.class);

    private final Function<TcpOffer, OutgoingConnection> dial;
    private @Nullable Attempt attempt;
    private long dialAt;

    /** The attempts since the last that carried a tunnel. */
    private int failures;

    /** After a connection breaks, its session looks like one over UDP until the probes have failed. */
    private boolean isBroken;

    private String report = "";

    private static final class Attempt {
        private final TcpOffer offer;
        private final OutgoingConnection link;
        private boolean isOpen;
        private long lastProgressAt;
        private long withoutUdpAt;

        private Attempt(TcpOffer offer, OutgoingConnection link, long now) {
            this.offer = offer;
            this.link = link;
            this.lastProgressAt = now;
            this.withoutUdpAt = now;
        }
    }

    Fallback(Function<TcpOffer, OutgoingConnection> dial, long now) {
        this.dial = dial;
        this.dialAt = now + GRACE_MILLIS;
    }

    /** The ends of the connection; empty if there is none. */
    Optional<TcpEndpoints> endpoints() {
        return attempt == null || !attempt.isOpen ? Optional.empty() : attempt.link.endpoints();
    }

    /** Says that TCP is in use, or why it fails although it is needed; empty otherwise. */
    String report() {
        return report;
    }

    void update(List<TcpOffer> offers, Snapshot snapshot, DataPath path, Map<NodeId, TunnelProbe> probes, long now) {
        Function<NodeId, Optional<Endpoint>> sessions =
                member -> Optional.ofNullable(path.sessions().get(member))
                        .filter(_ -> isAnswering(member, snapshot, probes.get(member)));
        if (attempt != null) {
            judge(attempt, offers, snapshot, sessions.apply(attempt.offer.member()), now);
        } else if (offers.isEmpty()
                || (!isBroken && offers.stream().anyMatch(offer -> isOverUdp(sessions.apply(offer.member()))))) {
            rest(now);
        } else if (now >= dialAt) {
            TcpOffer offer = offers.get(failures % offers.size());
            attempt = new Attempt(offer, dial.apply(offer), now);
        }
    }

    private void judge(
            Attempt current, List<TcpOffer> offers, Snapshot snapshot, Optional<Endpoint> session, long now) {
        NodeId member = current.offer.member();
        String whom = snapshot.view().member(member).map(Member::name).orElse("a member in the token") + " at "
                + current.offer.url();
        if (!current.isOpen && current.link.endpoints().isPresent()) {
            current.isOpen = true;
            current.withoutUdpAt = now;
            report = "UDP does not get through, so this machine is connected over TCP to " + whom;
            LOG.atInfo().addKeyValue("url", current.offer.url()).log("tcp.connected");
        }
        if (!isOverUdp(session)) {
            current.withoutUdpAt = now;
        }
        // A newcomer has no tunnels before the whole ledger has arrived, and the listener ends a join that is refused.
        boolean isJoining = snapshot.standing() == Snapshot.Standing.JOINING;
        if (current.isOpen && (isJoining || session.isPresent())) {
            current.lastProgressAt = now;
        }
        Optional<String> failure = current.link
                .failure()
                .or(() -> now - current.lastProgressAt < NO_PROGRESS_MILLIS
                        ? Optional.empty()
                        : Optional.of(current.isOpen ? "its WireGuard does not answer" : "it does not answer"));
        if (!offers.contains(current.offer) || now - current.withoutUdpAt >= STEADY_MILLIS) {
            LOG.atInfo().addKeyValue("url", current.offer.url()).log("tcp.unneeded");
            close();
            rest(now);
        } else if (failure.isPresent()) {
            close();
            failed(current, whom, failure.get(), offers.size(), now);
        } else if (current.isOpen && current.lastProgressAt == now && now - dialAt >= NO_PROGRESS_MILLIS) {
            failures = 0;
        }
    }

    private void failed(Attempt last, String whom, String reason, int offers, long now) {
        String text = "neither UDP nor TCP reaches " + whom + ": " + reason;
        if (!text.equals(report)) {
            LOG.atWarn()
                    .addKeyValue("url", last.offer.url())
                    .addKeyValue("reason", reason)
                    .log("tcp.failed");
        }
        report = text;
        isBroken = last.isOpen;
        failures++;
        int rounds = failures / offers;
        dialAt = failures % offers != 0
                ? now
                : now + Backoff.delayMillis(FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS, rounds - 1);
    }

    private void rest(long now) {
        dialAt = now + GRACE_MILLIS;
        failures = 0;
        isBroken = false;
        report = "";
    }

    private static boolean isOverUdp(Optional<Endpoint> session) {
        return session.filter(endpoint -> !TcpEndpoints.isOverTcp(endpoint)).isPresent();
    }

    /** WireGuard keeps a session for minutes after its path has failed, so the probes must agree with it. */
    private static boolean isAnswering(NodeId member, Snapshot snapshot, @Nullable TunnelProbe probe) {
        if (probe != null && probe.isSinceDeath()) {
            // A coordinator's verdict stands for as long as it is away, also if the member has long been back.
            return probe.isAnswered();
        }
        return !snapshot.reach().silent().contains(member)
                && snapshot.view()
                        .member(member)
                        .filter(known -> known.status().isUndoubted()
                                || isOnlyReported(snapshot.account(known).now()))
                        .isPresent();
    }

    /** Another member's suspicion says nothing of this machine's UDP. */
    private static boolean isOnlyReported(Observation seen) {
        return seen.status() == MemberStatus.SUSPECT && seen.reason() == Observation.Reason.REPORTED;
    }

    void close() {
        if (attempt != null) {
            attempt.link.close();
            attempt = null;
        }
    }
}
