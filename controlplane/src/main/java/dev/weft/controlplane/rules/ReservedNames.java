package dev.weft.controlplane.rules;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.routing.Guest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The names that owners have given, and those of former members. They prevail over what a member calls itself.
 *
 * @param hosts includes the aliases
 */
public record ReservedNames(Set<String> hosts, Set<String> guests, VacatedNames vacated) {
    /** The topic of the facts whose keys are the names of hosts. */
    public static final String TOPIC = "name";

    /** The field of such a fact that holds the addresses, with commas between them. */
    public static final String ADDRESSES = "addresses";

    public static ReservedNames in(View view) {
        return new ReservedNames(
                view.facts().shelves().getOrDefault(new Facts.Shelf(TOPIC, true), List.of()).stream()
                        .map(Fact::key)
                        .collect(Collectors.toSet()),
                Guest.in(view).stream().map(Fact::key).collect(Collectors.toSet()),
                VacatedNames.in(view));
    }

    /** Whether an owner has given the name. */
    public boolean contains(String name) {
        return hosts.contains(name) || guests.contains(name);
    }

    /** Whether the member calls itself by one of these names, which then does not stand for it. */
    public boolean isClaimant(Member member) {
        return (MemberNames.isCurrent(member) && contains(member.name())) || vacated.isClaimant(member);
    }

    /** All those members. */
    public List<Member> claimants(View view) {
        return view.members().stream().filter(this::isClaimant).toList();
    }
}
