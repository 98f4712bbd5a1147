package dev.weft.agent.rules;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Names the members of earlier versions, if the network holds a decision that they read differently. */
public final class Disagreements {
    private static final String EXIT = "leave the rest of an exit open where a rule allows a public address";

    private Disagreements() {}

    /** Empty if all of these members agree. */
    public static Optional<String> note(View view, Predicate<Member> among) {
        return Stream.of(
                        behind(view, among).flatMap(names -> note(names, in(view))),
                        untags(view) ? ofUntagging(view, among) : Optional.<String>empty())
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + "; " + other);
    }

    /** Whether the network's rules take away the tag of an invite. */
    static boolean untags(View view) {
        return view.rules().stream()
                .filter(rules -> rules.author().equals(view.owners().founder())
                        && rules.text().contains("untag "))
                .flatMap(Tags::read)
                .anyMatch(file -> !file.untags().isEmpty());
    }

    /** The note for such rules. */
    static Optional<String> ofUntagging(View view, Predicate<Member> among) {
        return new MemberNames(view)
                .list(member -> FeatureLevel.of(member) < FeatureLevel.TEAM_RULES
                        && view.member(member.id()).isPresent()
                        && among.test(member))
                .map(
                        names -> "upgrade Weft on " + names
                                + ": agents before version 0.5 still give a member the tags of its invite that the rules have taken away");
    }

    /** The same for rules that are about to be signed. */
    static Optional<String> note(View view, RuleFile draft) {
        return behind(view, member -> isExit(member, view))
                .filter(names -> narrowsExits(draft))
                .flatMap(names -> note(names, List.of(EXIT)));
    }

    /** The same for a replacement that is about to be made. */
    public static Optional<String> ofReplacement(View view) {
        return behind(view, member -> true)
                .flatMap(names -> note(
                        names,
                        List.of(
                                "take the newcomer for an ordinary member until an owner's agent has seen it",
                                "do not use the routes that it inherits")));
    }

    private static Optional<String> note(String names, List<String> differences) {
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "upgrade Weft on " + names + ": agents of version 0.3 " + String.join("; they ", differences));
    }

    private static Optional<String> behind(View view, Predicate<Member> among) {
        return new MemberNames(view)
                .list(member -> FeatureLevel.of(member) == FeatureLevel.OWNERS && among.test(member));
    }

    private static List<String> in(View view) {
        List<String> differences = new ArrayList<>();
        boolean hasOldExit = view.members().stream()
                .anyMatch(member -> FeatureLevel.of(member) == FeatureLevel.OWNERS && isExit(member, view));
        if (hasOldExit
                && new RulesInForce()
                        .at(view, 0, 0).ruleSets().stream().anyMatch(rules -> narrowsExits(rules.file()))) {
            differences.add(EXIT);
        }
        if (view.rules().stream().anyMatch(rules -> RulesText.isBeside(rules.text()))) {
            differences.add("may apply only the rules that a revocation has kept, without the earlier ones");
        }
        if (OfferedRoute.in(view).stream()
                .anyMatch(route -> route.isApproved() && view.successors().containsValue(route.router()))) {
            differences.add("do not use the routes that a successor has inherited");
        }
        if (Guest.in(view).stream()
                .map(Fact::value)
                .anyMatch(guest -> !guest.key().equals(guest.firstKey())
                        && view.rules().stream()
                                .anyMatch(rules ->
                                        rules.text().contains(guest.id().toString())))) {
            differences.add("give a renewed guest none of the rights that the rules grant it by name");
        }
        if (!ReservedNames.in(view).claimants(view).isEmpty()) {
            differences.add("let a member take a name that an owner has given");
        }
        return differences;
    }

    private static boolean isExit(Member member, View view) {
        return view.facts().statedBy(member.id(), Offer.OFFERED, Offer.EXIT_KEY).isPresent();
    }

    private static boolean narrowsExits(RuleFile file) {
        return file.rules().stream()
                .anyMatch(rule ->
                        rule.allows() && rule.to() instanceof Party.Range to && Offer.EXIT.leadsInto(to.range()));
    }
}
