package dev.weft.agent.decision.json;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a recovery changes.
 *
 * @param out the members that are out because of it
 * @param restored the machines that are members again
 * @param members all members afterwards
 * @param roles the roles afterwards
 */
public record RecoveryJson(
        List<NamedNodeJson> out, List<NamedNodeJson> restored, List<NamedNodeJson> members, RolesJson roles) {
    public static RecoveryJson of(View before, View after) {
        return new RecoveryJson(
                current(before, member -> !isCurrent(member, after)),
                current(after, member -> !isCurrent(member, before)),
                current(after, member -> true),
                RolesJson.of(after));
    }

    private static boolean isCurrent(Member member, View view) {
        return view.member(member.id()).filter(MemberNames::isCurrent).isPresent();
    }

    private static List<NamedNodeJson> current(View view, Predicate<Member> wanted) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .filter(wanted)
                .sorted(Comparator.comparing(Member::name))
                .map(NamedNodeJson::of)
                .toList();
    }
}
