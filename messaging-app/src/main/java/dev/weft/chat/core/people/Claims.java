package dev.weft.chat.core.people;

import dev.weft.chat.conversation.Person;
import dev.weft.chat.core.frame.PersonClaim;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Derives the list of people solely from each machine's newest claim. */
final class Claims {
    private static final Comparator<PersonClaim> NEWEST_LAST =
            Comparator.comparingLong(PersonClaim::time).thenComparing(PersonClaim::by);

    private Claims() {}

    /**
     * Two machines belong to one person as long as each names the other. A machine that names others but is named by
     * none of them belongs to no person, since it would be using someone else's name.
     */
    static List<Person> people(Map<NodeId, PersonClaim> claims) {
        List<Person> people = new ArrayList<>();
        Set<NodeId> placed = new TreeSet<>();
        for (NodeId machine : claims.keySet()) {
            if (!placed.contains(machine)) {
                Set<NodeId> machines = joined(machine, claims);
                placed.addAll(machines);
                person(machines, claims).ifPresent(people::add);
            }
        }
        return List.copyOf(people);
    }

    private static Optional<Person> person(Set<NodeId> machines, Map<NodeId, PersonClaim> claims) {
        return machines.stream()
                .map(claims::get)
                .filter(claim -> Person.isName(claim.name()))
                .filter(claim -> machines.size() > 1 || claim.machines().isEmpty())
                .max(NEWEST_LAST)
                .map(newest -> new Person(newest.name(), machines));
    }

    private static Set<NodeId> joined(NodeId first, Map<NodeId, PersonClaim> claims) {
        Set<NodeId> found = new TreeSet<>(Set.of(first));
        Deque<NodeId> next = new ArrayDeque<>(found);
        while (!next.isEmpty()) {
            NodeId machine = next.remove();
            for (NodeId other : named(machine, claims)) {
                if (named(other, claims).contains(machine) && found.add(other)) {
                    next.add(other);
                }
            }
        }
        return found;
    }

    static Set<NodeId> named(NodeId by, Map<NodeId, PersonClaim> claims) {
        PersonClaim claim = claims.get(by);
        return claim == null ? Set.of() : new TreeSet<>(claim.machines());
    }

    /** The machines whose claims name {@code machine}. */
    static Set<NodeId> naming(NodeId machine, Map<NodeId, PersonClaim> claims) {
        return claims.values().stream()
                .filter(claim -> claim.machines().contains(machine))
                .map(PersonClaim::by)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
