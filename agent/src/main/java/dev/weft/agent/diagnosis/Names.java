package dev.weft.agent.diagnosis;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists members in a sentence. */
final class Names {
    private static final int MAX_NAMED = 4;

    private Names() {}

    /** The machine of a remedy's step. */
    static String where(Member member, Snapshot snapshot) {
        return member.id().equals(snapshot.self()) ? "" : member.name();
    }

    /** Where to sign an owner's decision: here if possible, or else on an owner that answers, or else on any. */
    static Optional<Member> owner(Snapshot snapshot, Predicate<Member> isEligible) {
        return snapshot.view().owners().bySeniority().stream()
                .flatMap(id -> snapshot.view().member(id).stream())
                .filter(isEligible)
                .min(Comparator.comparing((Member owner) -> !owner.id().equals(snapshot.self()))
                        .thenComparing(owner -> !owner.status().isPresent()));
    }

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
        return names.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }
}
