package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Replacements;
import dev.weft.controlplane.ledger.trust.Rights;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts a closing that does not count into a view, until {@link Reviews.Case#keeper} has signed it again. */
final class KeptClosings {
    private KeptClosings() {}

    static View apply(Reviews.Item item, View view, Ledger ledger) {
        Entry last = item.closing().last();
        return switch (item.remedy()) {
            case Closing.Revoke(NodeId member, var _) -> without(Set.of(member)::contains, view, ledger);
            case Closing.Withdraw(Invite invite, List<NodeId> staying) ->
                without(
                        node -> !staying.contains(node)
                                && !ledger.rights().wasOwner(node)
                                && invite.equals(ledger.record(node)
                                        .map(NodeRecord::invite)
                                        .orElse(null)),
                        view,
                        ledger);
            case Closing.State state ->
                with(
                        view,
                        view.rules(),
                        view.facts()
                                .with(
                                        state.slot().topic(),
                                        new Fact<>(state.slot().key(), state.fields(), last.ref())));
            case Closing.Rules(String text) -> with(view, beside(text, last, view, ledger), view.facts());
            case Closing.Demote(NodeId member, Role role) -> demoted(member, role, last, view, ledger);
            case null -> view;
        };
    }

    /** A role opens no port, and waits for the keeper. Where no owner is left, members have to enforce it for good. */
    private static View demoted(NodeId admin, Role role, Entry demotion, View view, Ledger ledger) {
        if (role != Role.MEMBER || !view.owners().bySeniority().isEmpty()) {
            return view;
        }
        List<Long> upheld = ((Event.RoleSet) EventCodec.decode(demotion)).upheld();
        View lesser = view.withMembers(view.members().stream()
                .map(member -> member.id().equals(admin) ? member.withAdmin(false) : member)
                .toList());
        return without(
                node -> !ledger.rights().wasOwner(node)
                        && Stream.concat(Stream.of(node), ledger.trust().ancestors(node).stream())
                                .flatMap(each -> ledger.record(each).map(NodeRecord::invite).stream())
                                .anyMatch(invite ->
                                        invite.inviterId().equals(admin) && !upheld.contains(Rights.hashOf(invite))),
                lesser,
                ledger);
    }

    private static View with(View view, List<SignedRules> rules, Facts facts) {
        return new View(
                view.network(),
                view.networkName(),
                view.ipv4Range(),
                view.ipv6Range(),
                view.members(),
                rules,
                view.owners(),
                facts,
                view.successors());
    }

    /** This node stays in its own view, because it has to go on until the revocation counts. */
    static View without(Predicate<NodeId> isOut, View view, Ledger ledger) {
        return view.withMembers(view.members().stream()
                .map(member -> !member.id().equals(ledger.self()) && isOut.test(member.id())
                        ? member.withStatus(MemberStatus.REVOKED)
                        : member)
                .toList());
    }

    private static List<SignedRules> beside(String text, Entry last, View view, Ledger ledger) {
        NodeId founder = ledger.founder().orElseThrow();
        long earlier = view.rules().stream()
                .filter(rules -> rules.author().equals(founder))
                .count();
        SignedRules kept = new SignedRules(
                founder,
                last.ref(),
                ledger.times().at(last),
                0,
                Replacements.inText(text, view.successors()),
                IntStream.range(0, (int) earlier).boxed().collect(Collectors.toSet()));
        return Stream.concat(view.rules().stream(), Stream.of(kept))
                .sorted(Comparator.comparing(SignedRules::author))
                .toList();
    }
}
