package dev.weft.agent.rendezvous;

import dev.weft.agent.endpoint.Search;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reads from the ledger and the state folder whom to look for, and with which keys. One thread asks. */
final class Partners {
    /** Just after its start, an agent takes the members for alive without having heard from them. */
    private static final long SETTLE_MILLIS = 60_000;

    private final NodePlane plane;
    private final Path stateFolder;
    private final Crypto crypto;
    private final Clock clock;
    private final long startMillis;
    private final AtomicBoolean mayHaveNewInvite = new AtomicBoolean(true);
    private List<Invite> invites = List.of();
    private String ledgerDigest = "";
    private boolean wasJoining;

    /** @param problem why the ticket cannot be used; empty if it can, or if there is none */
    record Wanted(List<Partner> partners, List<BootstrapNode> bootstrap, String problem) {}

    Partners(NodePlane plane, Path stateFolder, Crypto crypto, Clock clock) {
        this.plane = plane;
        this.stateFolder = stateFolder;
        this.crypto = crypto;
        this.clock = clock;
        this.startMillis = clock.monotonicMillis();
    }

    /** Notes a new invite, and returns the secret for its token. Any thread may call it. */
    PrivateKey32 issued(Invite invite) {
        mayHaveNewInvite.set(true);
        return secretOf(invite);
    }

    /** Nobody, unless an owner's decision or a token's ticket says otherwise. */
    Wanted wanted(Search search) {
        Snapshot.Standing standing = search.snapshot().standing();
        Optional<Rendezvous> decision = standing == Snapshot.Standing.MEMBER
                ? Rendezvous.in(search.snapshot().view())
                : Optional.empty();
        List<Partner> partners = new ArrayList<>();
        decision.ifPresent(stated -> partners.addAll(Partner.of(search, stated, openInvites())));
        List<BootstrapNode> bootstrap = decision.map(Rendezvous::bootstrap).orElse(List.of());
        try {
            StoredTicket stored = StoredTicket.read(stateFolder).orElse(null);
            boolean isJoining = standing == Snapshot.Standing.JOINING;
            if (stored == null) {
                wasJoining = false;
            } else if (!isJoining && isSpent(stored, search)) {
                StoredTicket.delete(stateFolder);
            } else if (hasPassed(stored.expiresAtMillis())) {
                // The ticket stays, since the clock may be wrong.
                return new Wanted(
                        partners, bootstrap, isJoining ? "the invite has expired: join again with a new one" : "");
            } else if (isJoining || search.silent().contains(stored.inviter())) {
                wasJoining = isJoining;
                partners.add(new Partner.Issuer(stored));
                return new Wanted(partners, stored.ticket().bootstrap(), "");
            }
            return new Wanted(partners, bootstrap, "");
        } catch (KeyFileException e) {
            return new Wanted(partners, bootstrap, String.valueOf(e.getMessage()));
        }
    }

    /** Once this machine has caught up, only the ledger says whether it may contact strangers. */
    private boolean isSpent(StoredTicket stored, Search search) {
        return wasJoining
                || search.snapshot().standing() != Snapshot.Standing.MEMBER
                || (!search.silent().contains(stored.inviter())
                        && clock.monotonicMillis() - startMillis > SETTLE_MILLIS);
    }

    private boolean hasPassed(long wallMillis) {
        return clock.epochSeconds() * 1_000 > wallMillis;
    }

    private List<Invite> openInvites() {
        String digest = plane.status().ledgerDigest();
        if (mayHaveNewInvite.getAndSet(false) || (!invites.isEmpty() && !digest.equals(ledgerDigest))) {
            NodeId self = plane.snapshot().self();
            invites =
                    Invites.of(Surroundings.current().join(plane.ledger()), Instant.ofEpochSecond(clock.epochSeconds()))
                            .stream()
                            .filter(item -> item.state() == Invites.State.OPEN
                                    && item.invite().inviterId().equals(self))
                            .map(Invites.Item::invite)
                            .toList();
            ledgerDigest = digest;
        }
        return invites.stream()
                .filter(invite -> !hasPassed(invite.expiresAtMillis()))
                .toList();
    }

    Optional<Mailbox> mailbox(Partner partner) {
        NetworkId network = plane.snapshot().view().network();
        if (partner instanceof Partner.Invited invited) {
            return Optional.of(Mailbox.ofInvite(crypto, network, secretOf(invited.invite()), true));
        } else if (partner instanceof Partner.Issuer issuer) {
            return Optional.of(
                    Mailbox.ofInvite(crypto, network, issuer.stored().ticket().secret(), false));
        }
        return Surroundings.current()
                .join(plane.read(ledger ->
                        ledger.record(((Partner.Silent) partner).member()).map(NodeRecord::controlKey)))
                .flatMap(other -> Mailbox.ofPair(crypto, network, plane.keys().control(), other));
    }

    private PrivateKey32 secretOf(Invite invite) {
        return Mailbox.secretOf(crypto, plane.keys().control(), invite);
    }
}
