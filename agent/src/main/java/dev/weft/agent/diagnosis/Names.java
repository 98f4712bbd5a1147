package dev.weft.agent.diagnosis;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Collection;
import java.util.List;

/** Lists members in a sentence. */
final class Names {
    private static final int MAX_NAMED = 4;

    private Names() {}

    /** The word by which a command finds the member: its name, unless another has that too. */
    static String argument(Member member, View view) {
        return view.members().stream()
                                .filter(other -> other.name().equals(member.name())
                                        && (other.equals(member)
                                                || MemberNames.isCurrent(other)
                                                || !MemberNames.isCurrent(member)))
                                .count()
                        == 1
                ? member.name()
                : member.id().shortText();
    }

    /** {@code a, b, c, d and 3 more} */
    static String of(Collection<Member> members) {
        return some(members.stream().map(Member::name).toList());
    }

    static String some(List<String> names) {
        return Phrases.some(names, MAX_NAMED);
    }
}
