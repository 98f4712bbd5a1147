package dev.weft.agent.diagnosis;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import java.util.Collection;
import java.util.stream.Collectors;

/** Lists members in a sentence. */
final class Names {
    private static final int MAX_NAMED = 4;

    private Names() {}

    /** The machine of a remedy's step. */
    static String where(Member member, Snapshot snapshot) {
        return member.id().equals(snapshot.self()) ? "" : member.name();
    }

    /** The word by which a command finds the member: its name, unless another has that too. */
    static String argument(Member member, View view) {
        return view.members().stream()
                                .filter(other -> other.name().equals(member.name()))
                                .count()
                        == 1
                ? member.name()
                : member.id().shortText();
    }

    /** {@code a, b, c, d and 3 more} */
    static String of(Collection<Member> members) {
        return members.stream().limit(MAX_NAMED).map(Member::name).collect(Collectors.joining(", "))
                + (members.size() > MAX_NAMED ? " and " + (members.size() - MAX_NAMED) + " more" : "");
    }
}
