package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactDescription;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.inquiry.Difference.Change;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.MemberNames;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the successor to the preview of a replacement. It has no key yet, so the replay cannot show it.
 *
 * @param old the member that is replaced
 * @param after the network once that member is revoked
 * @param role that of the successor
 */
public record Succession(Member old, View after, Role role) {
    /**
     * The role that a member has, or had when it was revoked.
     *
     * @param until when it was stolen. A later role may be the thief's doing, so it makes a plain member
     */
    public static Role lastRole(LedgerCopy copy, NodeId member, Instant until) {
        Ledger ledger = NonVerifyingCrypto.ledger(copy);
        boolean isDoubtful = copy.entries().stream()
                .anyMatch(entry -> !ledger.times().isUntil(entry, until)
                        && EventCodec.decode(entry) instanceof Event.RoleSet set
                        && set.target().equals(member));
        return isDoubtful ? Role.MEMBER : ledger.rights().roleOf(member);
    }

    /** Shows what the successor takes over as passing to it, rather than as lost. */
    public Change reword(Change change) {
        if (passes(change)) {
            return change.endingAs(Difference.Effect.CHANGED, "passes to the successor", "");
        } else if (change.kind() == Difference.Kind.GUEST
                && Guest.all(after)
                        .anyMatch(guest ->
                                guest.gateway().equals(old.id()) && guest.name().equals(change.id()))) {
            return change.endingAs(
                    change.effect(), change.after(), "once the successor has joined: weft guest renew " + change.id());
        }
        return change;
    }

    private boolean passes(Change change) {
        return switch (change.kind()) {
            case ROUTE ->
                approvals().anyMatch(offer -> offer.approvalKey(old.id()).equals(change.id()));
            case NAME -> isAsBefore(change, FactKind.ALIAS.description().orElseThrow());
            case DNS -> isAsBefore(change, FactKind.DNS.description().orElseThrow());
            default -> false;
        };
    }

    /** Whether the fact would not have changed if the replaced member were still there. */
    private <T> boolean isAsBefore(Change change, FactDescription<T> description) {
        MemberNames names = new MemberNames(after);
        Function<NodeId, String> withOld = id -> after.inPlaceOf(id).equals(old.id())
                ? old.name()
                : after.holderOf(id).map(member -> names.label(member.id())).orElse("");
        return after.facts().of(description.topic()).stream()
                .filter(fact -> fact.key().equals(change.id()))
                .anyMatch(
                        fact -> description.words().apply(fact.value(), withOld).equals(change.before()));
    }

    /** Says what the successor inherits. */
    public String note() {
        String routes = approvals().map(Offer::key).collect(Collectors.joining(", "));
        return "the new machine becomes " + (role == Role.MEMBER ? "a plain " : "an ") + role.word()
                + ", and by itself gets "
                + old.name() + "'s names, addresses, tags and place in the rules"
                + (routes.isEmpty() ? "" : ", and its routes: " + routes);
    }

    private Stream<Offer> approvals() {
        return after.facts().of(Offer.APPROVED).stream()
                .filter(approval -> approval.key().equals(approval.value().approvalKey(old.id())))
                .map(Fact::value);
    }
}
