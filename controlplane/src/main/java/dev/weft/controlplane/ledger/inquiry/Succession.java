package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.inquiry.Difference.Change;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the successor to the preview of a replacement. It has no key yet, so the replay cannot show it.
 *
 * @param old the member that is replaced
 * @param after the network once that member is revoked
 */
public record Succession(Member old, View after) {
    /** Shows what the successor takes over as passing to it, rather than as lost. */
    public Change reword(Change change) {
        if (change.kind() == Difference.Kind.ROUTE
                && approvals().anyMatch(offer -> offer.approvalKey(old.id()).equals(change.id()))) {
            return new Change(
                    change.kind(),
                    Difference.Effect.CHANGED,
                    change.id(),
                    change.subject(),
                    change.before(),
                    "passes to the successor",
                    "");
        } else if (change.kind() == Difference.Kind.GUEST
                && guests().anyMatch(guest -> guest.name().equals(change.id()))) {
            return new Change(
                    change.kind(),
                    change.effect(),
                    change.id(),
                    change.subject(),
                    change.before(),
                    change.after(),
                    "once the successor has joined: weft guest renew " + change.id());
        }
        return change;
    }

    /** Says what the successor inherits, and what it cannot. */
    public List<String> notes() {
        String routes = approvals().map(Offer::key).collect(Collectors.joining(", "));
        List<String> notes = new ArrayList<>(List.of(
                "the machine that joins inherits the name, the addresses, the tags and the place in the rules of "
                        + old.name() + (routes.isEmpty() ? "" : ", and its offers with their approvals: " + routes)));
        if (guests().findAny().isPresent()) {
            notes.add(
                    "it cannot inherit the key for guests: once it has joined, 'weft guest renew NAME' moves each guest to it");
        }
        return notes;
    }

    private Stream<Offer> approvals() {
        return after.facts().of(Offer.APPROVED).stream()
                .filter(approval -> approval.key().equals(approval.value().approvalKey(old.id())))
                .map(Fact::value);
    }

    private Stream<Guest> guests() {
        return Guest.in(after).stream()
                .map(Fact::value)
                .filter(guest -> guest.gateway().equals(old.id()));
    }
}
