package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.RecoveryKey;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Signs what only an owner may decide: roles, replacements and the recovery key. */
public final class OwnerDecisions {
    private final NodeId self;

    private final Ledger ledger;
    private final EntryIntake intake;
    private final Inviter inviter;
    private final Authority authority;

    /** The terms of this node's invites that it has not carried out yet; null until they are read from its feed. */
    private @Nullable Map<PublicKey32, InviteTerms> openTerms;

    public OwnerDecisions(NodeId self, Ledger ledger, EntryIntake intake, Inviter inviter, Authority authority) {
        this.self = self;

        this.ledger = ledger;
        this.intake = intake;
        this.inviter = inviter;
        this.authority = authority;
    }

    private void requireOwner(String what) {
        List<NodeId> owners = ledger.view().owners().bySeniority();
        if (!owners.contains(self)) {
            throw new ControlPlaneException("only an owner can " + what + ": "
                    + (owners.isEmpty() ? "none is left; 'weft recover' makes one" : authority.names(owners)));
        }
    }

    private NodeRecord other(NodeId node) {
        if (node.equals(self)) {
            throw new ControlPlaneException("an owner cannot do that to itself: run this on another owner");
        }
        return ledger.record(node)
                .orElseThrow(() -> new ControlPlaneException("there is no node " + node + " in this network"));
    }

    public void setRole(NodeId target, Role role) {
        requireOwner("set roles");
        NodeRecord record = other(target);
        if (record.status() == MemberStatus.LEFT || record.status() == MemberStatus.REVOKED) {
            throw new ControlPlaneException(
                    record.name() + " is no longer a member (" + record.status().word() + ")");
        }
        if (record.terms().isEphemeral() && role != Role.MEMBER) {
            throw new ControlPlaneException(record.name() + " is ephemeral, so it can only be a plain member");
        }
        if (ledger.view().member(target).map(ledger.view().owners()::roleOf).orElseThrow() == role) {
            return;
        }
        Set<Long> signed = new HashSet<>(ledger.networkRulesBy(target));
        signed.addAll(ledger.facts().mattering(target, Long.MAX_VALUE));
        List<Long> upheld = ledger.rights().toUphold(target, role, signed);
        if (upheld.size() > RoleSet.MAX_UPHELD) {
            throw new ControlPlaneException(record.name() + " has " + upheld.size() + " decisions and invites in force,"
                    + " and a demotion can uphold " + RoleSet.MAX_UPHELD + ": 'weft invite --replace " + record.name()
                    + "' lets that machine join again as a plain member");
        }
        intake.publish(new RoleSet(target, role, ledger.rights().nextVersion(target), upheld));
    }

    public void setRecoveryKey(PublicKey32 key) {
        if (ledger.recoveryKeys().exists()) {
            throw new ControlPlaneException("this network has a recovery phrase already, and it cannot be exchanged:"
                    + " otherwise a thief could do so too");
        }
        NodeId founder = ledger.founder().orElseThrow();
        if (!founder.equals(self)) {
            throw new ControlPlaneException(
                    "only the founder, " + authority.names(List.of(founder)) + ", can create the recovery phrase");
        }
        requireOwner("create the recovery phrase");
        intake.publish(new RecoveryKey(key));
    }

    /** Revokes the member to be replaced, and returns the token. {@link #applyTerms} does the rest. */
    public String invite(Duration validity, Role role, @Nullable NodeId replaces) {
        requireOwner(replaces == null ? "invite an owner" : "replace a member");
        InviteRequest request = new InviteRequest(validity, 1, role != Role.MEMBER);
        if (replaces != null) {
            String name = other(replaces).name();
            if (ledger.isReplaced(replaces)) {
                throw new ControlPlaneException(name + " has been replaced already");
            }
        }
        InviteToken token = inviter.issue(request);
        if (replaces != null) {
            authority.revoke(replaces, OptionalLong.empty(), Set.of(), Set.of());
        }
        InviteTerms terms = new InviteTerms(token.invite().inviteKey(), role == Role.OWNER, replaces);
        intake.publish(terms);
        openTerms().put(terms.inviteKey(), terms);
        return token.toText();
    }

    /**
     * Appoints or installs those who have joined with this node's invites. The decision names the machine, because
     * whoever finds a used token can sign an admission that seems to be earlier.
     */
    public void applyTerms() {
        if (openTerms().isEmpty() || !ledger.view().owners().contains(self)) {
            return;
        }
        for (InviteTerms terms : List.copyOf(openTerms().values())) {
            Optional<NodeRecord> invitee = inviteeOf(terms);
            // Publishing calls this again, so the terms must be closed first.
            if (invitee.isPresent() && openTerms().remove(terms.inviteKey()) != null) {
                NodeId node = invitee.get().id();
                intake.publish(new TermsMet(terms.inviteKey(), node, terms.replaces()));
                if (terms.owner() && ledger.overruledBy(node).isEmpty()) {
                    intake.publish(new RoleSet(node, Role.OWNER, ledger.rights().nextVersion(node), List.of()));
                }
            }
        }
    }

    private Optional<NodeRecord> inviteeOf(InviteTerms terms) {
        return ledger.records().stream()
                .filter(record -> record.invite() != null
                        && record.invite().inviterId().equals(self)
                        && record.invite().inviteKey().equals(terms.inviteKey()))
                .findFirst();
    }

    private Map<PublicKey32, InviteTerms> openTerms() {
        Map<PublicKey32, InviteTerms> open = openTerms;
        if (open == null) {
            open = new LinkedHashMap<>();
            Set<PublicKey32> issued = new HashSet<>();
            for (Entry entry : ledger.feeds().counting(self)) {
                Event event = EventCodec.decode(entry);
                if (event instanceof InviteIssued invite) {
                    issued.add(invite.invite().inviteKey());
                } else if (event instanceof InviteTerms terms && issued.contains(terms.inviteKey())) {
                    open.put(terms.inviteKey(), terms);
                } else if (event instanceof TermsMet met) {
                    open.remove(met.inviteKey());
                }
            }
            openTerms = open;
        }
        return open;
    }
}
