package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the members that have taken the name of a member that a file of rules mentions, as a reinstalled machine does.
 * Rules hold ids, so they would say nothing about such a namesake, and leave it open. Instead it inherits the
 * restrictions of the other member, and none of its rights.
 *
 * <p>A member that the signer mentioned under its present name is no namesake: the signer has told the two apart.
 */
final class Namesakes {
    private Namesakes() {}

    /** Maps each namesake to the members whose name it has. */
    static SortedMap<NodeId, SortedSet<NodeId>> in(RuleFile file, Map<NodeId, Member> members) {
        Set<NodeId> mentioned = file.members();
        Map<NodeId, Set<String>> signedNames = file.names();
        Map<String, Set<NodeId>> byName = new HashMap<>();
        for (NodeId id : mentioned) {
            Set<String> names = new HashSet<>(signedNames.getOrDefault(id, Set.of()));
            Optional.ofNullable(members.get(id)).ifPresent(member -> names.add(member.name()));
            names.forEach(name ->
                    byName.computeIfAbsent(name, same -> new HashSet<>()).add(id));
        }
        SortedMap<NodeId, SortedSet<NodeId>> namesakes = new TreeMap<>();
        for (Member member : members.values()) {
            SortedSet<NodeId> others = new TreeSet<>(byName.getOrDefault(member.name(), Set.of()));
            others.remove(member.id());
            boolean isToldApart = mentioned.contains(member.id())
                    && signedNames.getOrDefault(member.id(), Set.of()).stream().allMatch(member.name()::equals);
            if (MemberNames.isCurrent(member) && !others.isEmpty() && !isToldApart) {
                namesakes.put(member.id(), others);
            }
        }
        return namesakes;
    }
}
