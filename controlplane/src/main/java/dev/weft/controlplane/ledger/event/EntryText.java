package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes an entry in a sentence whose subject, the author, is omitted. */
public record EntryText(Function<NodeId, String> names) {

    public String of(Event event) {
        return switch (event) {
            case Genesis genesis -> "founded the network " + genesis.networkName();
            case Admission admission -> joined(admission.invite());
            case InviteIssued issued -> "issued " + invite(issued.invite());
            case Announced announced -> "announced itself as " + announced.name() + at(announced.endpoints());
            case Event.Left _ -> "left the network";
            case Suspected suspected -> suspected(suspected);
            case Dead dead ->
                "declared " + names.apply(dead.target().node()) + " dead, based on " + suspicions(dead.suspicions());
            case Event.Outage outage -> outage(outage);
            case InviteWithdrawn withdrawn -> "withdrew the invite " + Invite.nameOf(withdrawn.inviteKey());
            case Revoked revoked ->
                "revoked " + names.apply(revoked.target())
                        + (revoked.part() > 1 ? ", part " + revoked.part() + " of " + revoked.parts() : "");
            case Event.Checkpoint _ -> "wrote a checkpoint, which releases its older entries apart from decisions";
            case Event.RoleTaken _ -> "took up its new role";
            case Event.Review review -> review(review);
            case Event.Copy _ -> "passed on an entry of a revoked machine";
            case Event.Heard _ -> "noted that it has heard of a revocation or a demotion";
            case Event.OldCheckpoint old ->
                "wrote a checkpoint that keeps " + (old.kept().size() + 1) + " of its older entries";
            case ClockWasAhead clock ->
                "said that its clock was ahead by " + Phrases.duration(Duration.ofMillis(clock.aheadMillis()))
                        + ", which is taken off the times of its entries";
            case AccessRules rules -> rules(rules);
            case RoleSet set ->
                "made " + names.apply(set.target()) + (set.role() == Role.MEMBER ? " a plain " : " an ")
                        + set.role().word();
            case Event.RecoveryKey _ -> "set up the network's recovery phrase";
            case Event.RecoveryBegun _ -> "was used for the first time";
            case InviteTerms terms ->
                "decided that the machine with the invite " + Invite.nameOf(terms.inviteKey()) + " joins"
                        + (terms.owner() ? " as an owner" : "") + inPlaceOf(terms.replaces());
            case TermsMet met ->
                "accepted " + names.apply(met.invitee()) + " for the invite " + Invite.nameOf(met.inviteKey())
                        + inPlaceOf(met.replaces());
            case Event.Forgotten list -> forgotten(list.members());
            case Event.AddressesKept kept ->
                "kept the IPv4 address of "
                        + kept.attempts().keySet().stream().map(names).collect(Collectors.joining(", "));
            case Event.Stated fact -> new FactText(names).of(fact, null);
            case Event.Superseding naming ->
                "noted that its next statement " + (naming.isMerge() ? "merges " : "replaces ")
                        + Phrases.count(naming.replaced().size(), "earlier one");
            case Event.Origin origin -> "noted what it has signed for the console on " + origin.name();
            case Event.Unknown _ -> "wrote an entry that this version cannot read";
        };
    }

    private String review(Event.Review review) {
        String target = names.apply(review.target());
        String some = Phrases.count(review.closings().size(), "decision") + " of " + target;
        return switch (review.step()) {
            case KEEP_AS_OWNER, KEEP_AS_ADMIN -> "noted that any access which " + target + " has taken away stays so";
            case END -> "noted that no further decision of " + target + " is signed again";
            case CONFIRMED -> "noted that every member has confirmed the removal of " + target;
            case SETTLED -> "dealt with " + some;
            case REPORTED -> "learned of " + some + ", too late to show in the preview";
        };
    }

    private String inPlaceOf(@Nullable NodeId replaced) {
        return replaced == null ? "" : ", in place of " + names.apply(replaced) + " (" + replaced.shortText() + ")";
    }

    private String joined(Invite invite) {
        return "joined, invited by " + names.apply(invite.inviterId()) + (invite.admin() ? ", as admin" : "")
                + terms(invite.terms());
    }

    private String terms(JoinTerms terms) {
        List<String> tags = terms.withoutPredecessor().tags();
        return inPlaceOf(terms.predecessor().orElse(null))
                + (tags.isEmpty() ? "" : ", tagged " + Phrases.list(tags))
                + (terms.isEphemeral()
                        ? ", to be removed after " + Phrases.duration(Duration.ofSeconds(terms.ephemeralSeconds()))
                                + " offline"
                        : "");
    }

    private String forgotten(List<Event.Gone> members) {
        List<String> gone = members.stream().map(Event.Gone::node).map(names).toList();
        return gone.size() == 1
                ? "removed " + gone.get(0) + " for good"
                : "listed " + gone.size() + " members as removed for good";
    }

    private String suspected(Suspected suspected) {
        String evidence = suspected.evidence() == Evidence.REFUSED ? "host refused" : "no answer";
        String time = suspected.hasPingTime() ? " for " + suspected.unansweredMillis() + " ms" : "";
        return "could not reach " + names.apply(suspected.target().node()) + " (" + evidence + time + ")";
    }

    private static String outage(Event.Outage outage) {
        int count = outage.silent().size();
        String members = Phrases.count(count, "member");
        if (outage.lastedMillis() == 0) {
            return "lost contact with " + members + " at once";
        }
        String lasted = " after " + Phrases.duration(Duration.ofMillis(outage.lastedMillis()));
        return count == 0 ? "ended the outage" + lasted : "was still cut off from " + members + lasted;
    }

    private static String rules(AccessRules rules) {
        return "signed access rules"
                + (rules.parts() > 1 ? ", part " + rules.part() + " of " + rules.parts() : "")
                + (rules.trialMillis() > 0
                        ? ", on trial for " + Phrases.duration(Duration.ofMillis(rules.trialMillis()))
                        : "");
    }

    private String invite(Invite invite) {
        String uses = invite.uses() == 1 ? "one machine" : invite.uses() + " machines";
        return "the invite " + invite.name() + " for " + uses + (invite.admin() ? ", as admin" : "")
                + terms(invite.terms()) + ", valid until "
                + HybridTime.toInstant(HybridTime.of(invite.expiresAtMillis()));
    }

    private static String at(List<Endpoint> endpoints) {
        return endpoints.isEmpty() ? "" : ", at " + endpoints.get(0);
    }

    private static String suspicions(List<EntryRef> refs) {
        return (refs.size() == 1 ? "one suspicion: " : refs.size() + " suspicions: ")
                + refs.stream().map(EntryRef::shortText).collect(Collectors.joining(", "));
    }
}
