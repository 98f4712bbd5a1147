package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.detector.Shuffle;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.Planner;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Issues invites. */
public final class Inviter {
    private final NodeId self;
    private final CoreClock clock;
    private final Crypto crypto;
    private final IdentityKeys keys;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final EntryIntake intake;
    private final Announcer announcer;
    private final RandomGenerator random;

    public Inviter(
            NodeId self,
            CoreClock clock,
            Crypto crypto,
            IdentityKeys keys,
            Ledger ledger,
            LedgerMembership members,
            EntryIntake intake,
            Announcer announcer,
            RandomGenerator random) {
        this.self = self;
        this.clock = clock;
        this.crypto = crypto;
        this.keys = keys;
        this.ledger = ledger;
        this.members = members;
        this.intake = intake;
        this.announcer = announcer;
        this.random = random;
    }

    /** Appends the invite to this node's feed. */
    public InviteToken issue(InviteRequest request) {
        planner().requireInvite(request.terms());
        requireRoom();
        return sign(request);
    }

    private InviteToken sign(InviteRequest request) {
        PrivateKey32 inviteKey = PrivateKey32.random(random);
        Invite invite = Invite.sign(
                        crypto,
                        keys.signing(),
                        ledger.network(),
                        crypto.signingPublicKey(inviteKey),
                        request.admin(),
                        clock.wallMillis() + request.validity().toMillis(),
                        request.uses())
                .signedWith(request.terms(), crypto, keys.signing());
        intake.commit(Plan.of(planner().lifts(request.terms())));
        intake.publish(new InviteIssued(invite));
        return new InviteToken(invite, inviteKey, contacts(ledger.record(self).orElseThrow()));
    }

    /**
     * Issues an invite for one machine that becomes an owner, replaces a member, or both.
     *
     * @param vacating see {@link TrustChange.Replace}; signed first, so that no cut leaves the invite without it
     */
    public InviteToken issue(Duration validity, Role role, @Nullable NodeId replaced, Plan vacating) {
        // A recovery in the plan is what makes this node an owner.
        boolean recovers = !vacating.signed().isEmpty();
        if (!recovers) {
            planner().requireInvite(role);
        }
        requireRoom();
        intake.commit(vacating);
        if (recovers) {
            planner().requireInvite(role);
        }
        JoinTerms terms = JoinTerms.NONE;
        if (replaced != null) {
            List<String> tags = ledger.view()
                    .member(replaced)
                    .map(old -> old.terms().tags())
                    .orElse(List.of());
            terms = JoinTerms.replacing(replaced, tags);
        }
        InviteToken token = sign(new InviteRequest(validity, 1, role != Role.MEMBER, terms));
        intake.publish(new InviteTerms(token.invite().inviteKey(), role == Role.OWNER, replaced));
        return token;
    }

    private Planner planner() {
        return new Planner(ledger, crypto, clock.wallMillis());
    }

    private void requireRoom() {
        intake.requireStore();
        if (!intake.hasRoom()) {
            throw new ControlPlaneException("this node has written too much lately: try again later");
        }
    }

    /**
     * This node first, then random permanent members, so that a joining node reaches a member even if some are down.
     * Those that offer TCP are preferred, since a node without UDP reaches no other.
     */
    private List<Contact> contacts(NodeRecord own) {
        List<NodeId> others = Shuffle.some(members.present(), members.present().size(), random);
        List<Contact> contacts = new ArrayList<>();
        contacts.add(Contact.of(self, own.controlKey(), ownEndpoints(own), servicesOf(own)));
        others.stream()
                .flatMap(other -> ledger.record(other).stream())
                .filter(record ->
                        !record.controlEndpoints().isEmpty() && !record.terms().isEphemeral())
                .sorted(Comparator.comparing(
                        record -> TcpUrl.in(servicesOf(record)).isEmpty()))
                .limit(InviteToken.MAX_CONTACTS - 1L)
                .forEach(record -> contacts.add(
                        Contact.of(record.id(), record.controlKey(), record.controlEndpoints(), servicesOf(record))));
        return contacts;
    }

    private static List<Service> servicesOf(NodeRecord record) {
        return record.announced().map(announced -> announced.services()).orElse(List.of());
    }

    /** The endpoints in this node's record may have been announced by a clone. */
    private List<Endpoint> ownEndpoints(NodeRecord own) {
        return Stream.concat(announcer.controlEndpoints().stream(), own.controlEndpoints().stream())
                .distinct()
                .limit(Contact.MAX_ENDPOINTS)
                .toList();
    }
}
