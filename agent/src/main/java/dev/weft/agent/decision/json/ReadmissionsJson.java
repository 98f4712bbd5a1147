package dev.weft.agent.decision.json;

import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.ledger.plan.Revoking;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Machines and invites that a revoked admin has revoked or withdrawn in entries that no longer count.
 *
 * @param members ordered by name
 * @param invites their names, in order
 * @param decisions what it removed, changed or took away as an owner, such as {@code guest:phone} or {@code rules}, in
 *     order
 */
public record ReadmissionsJson(List<NamedNodeJson> members, List<String> invites, List<String> decisions) {
    /** The decision that stands for a change of the network's rules. */
    public static final String RULES = Revoking.RULES;

    /** What it means that {@link #RULES} are kept. */
    public static final String RULES_KEPT = Revoking.RULES_KEPT;

    public static ReadmissionsJson of(Readmissions some) {
        return new ReadmissionsJson(
                some.members().entrySet().stream()
                        .map(each -> new NamedNodeJson(each.getKey().toString(), each.getValue()))
                        .sorted(Comparator.comparing(NamedNodeJson::name).thenComparing(NamedNodeJson::id))
                        .toList(),
                some.invites().stream().sorted().toList(),
                some.decisions().stream().sorted().toList());
    }

    /** All but the rules, which are not out but stay in force. */
    public ReadmissionsJson withoutRules() {
        return new ReadmissionsJson(
                members,
                invites,
                decisions.stream().filter(each -> !each.equals(RULES)).toList());
    }

    /** All of them, for people; empty if there are none. */
    public String text() {
        return Stream.of(
                        members.stream().map(member -> member.name() + " (" + member.id() + ")"),
                        invites.stream().map(name -> "the invite " + name),
                        decisions.stream())
                .flatMap(words -> words)
                .collect(Collectors.joining(", "));
    }
}
