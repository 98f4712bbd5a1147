package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the parties in one set of rules to members, with the tags of that set and of the authors above it.
 *
 * <p>Who has a tag may be uncertain: its author's feed has forked, or nobody assigns it any more. A rule therefore
 * grants something only to the members that it certainly means, and restricts all that it possibly means.
 */
final class Scope {
    private final List<List<Map<String, SortedSet<NodeId>>>> tagsByAuthor = new ArrayList<>();
    private final Map<NodeId, SortedSet<NodeId>> namesakes = new TreeMap<>();
    private final Map<String, Set<NodeId>> given;

    /** For each version of the network's rules. */
    private final List<Set<RuleFile.Untag>> untags;

    private final Map<String, Meaning> tags = new HashMap<>();

    /** The members that a party stands for; null means all. */
    record Meaning(@Nullable Set<NodeId> certain, @Nullable Set<NodeId> possible) {
        boolean isCertainly(NodeId member) {
            return certain == null || certain.contains(member);
        }

        boolean isPossibly(NodeId member) {
            return possible == null || possible.contains(member);
        }
    }

    /** @param authors the rule sets that assign tags, in a list for each author */
    Scope(
            List<List<AuthorRules>> authors,
            Map<NodeId, Member> members,
            Map<String, Set<NodeId>> given,
            Predicate<AuthorRules> isOfNetwork) {
        this.given = given;
        this.untags = authors.stream()
                .flatMap(List::stream)
                .filter(isOfNetwork)
                .map(ruleSet -> ruleSet.file().untags())
                .toList();

        for (List<AuthorRules> ruleSets : authors) {
            List<Map<String, SortedSet<NodeId>>> branches = new ArrayList<>();
            for (AuthorRules ruleSet : ruleSets) {
                branches.add(ruleSet.file().tags());
                if (ruleSet.isSettings()) {
                    // Settings hold names, which already cover whoever has them now.
                    continue;
                }
                Namesakes.in(ruleSet.file(), members)
                        .forEach((namesake, others) -> namesakes
                                .computeIfAbsent(namesake, same -> new TreeSet<>())
                                .addAll(others));
            }
            tagsByAuthor.add(branches);
        }
    }

    /** @param party neither a service nor a range */
    Meaning of(Party party) {
        if (party instanceof Party.One one) {
            return new Meaning(Set.of(one.member()), Set.of(one.member()));
        }
        return party instanceof Party.Tagged tagged
                ? tags.computeIfAbsent(tagged.tag(), this::ofTag)
                : new Meaning(null, null);
    }

    private Meaning ofTag(String tag) {
        Set<NodeId> certain = new TreeSet<>(given.getOrDefault(tag, Set.of()));
        Set<NodeId> possible = new TreeSet<>(certain);
        certain.removeIf(holder -> untagging(tag, holder) > 0);
        possible.removeIf(holder -> !certain.contains(holder) && untagging(tag, holder) == untags.size());
        for (List<Map<String, SortedSet<NodeId>>> branches : tagsByAuthor) {
            List<SortedSet<NodeId>> tagged = branches.stream()
                    .map(branch -> branch.getOrDefault(tag, new TreeSet<>()))
                    .toList();
            tagged.forEach(possible::addAll);
            tagged.stream()
                    .flatMap(Set::stream)
                    .filter(member -> tagged.stream().allMatch(branch -> branch.contains(member)))
                    .forEach(certain::add);
        }
        boolean isAssigned = tagsByAuthor.stream().flatMap(List::stream).anyMatch(branch -> branch.containsKey(tag));
        return new Meaning(certain, isAssigned || !possible.isEmpty() ? possible : null);
    }

    private long untagging(String tag, NodeId holder) {
        return untags.stream()
                .filter(version -> version.contains(new RuleFile.Untag(tag, holder)))
                .count();
    }

    /** The members whose restrictions this one inherits; see {@link Namesakes}. */
    Set<NodeId> namesakeOf(NodeId member) {
        return namesakes.getOrDefault(member, new TreeSet<>());
    }

    /** The senders that a deny line covers; null means all. */
    @Nullable
    Set<NodeId> denied(Party party) {
        Set<NodeId> possible = of(party).possible();
        if (possible == null || namesakes.isEmpty()) {
            return possible;
        }
        Set<NodeId> denied = new TreeSet<>(possible);
        namesakes.forEach((namesake, others) -> {
            if (!Collections.disjoint(others, possible)) {
                denied.add(namesake);
            }
        });
        return denied;
    }
}
