package dev.weft.controlplane.rules;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Resolves a word in a rule to a member. */
@FunctionalInterface
public interface MemberFinder {
    /** Signed rules contain only ids, because another member could take a name later. */
    MemberFinder BY_ID = NodeId::parse;

    /**
     * Finds the member.
     *
     * @throws IllegalArgumentException when no member matches, or more than one; the message suggests a fix
     */
    NodeId find(String word);

    /** Accepts the current members and guests, as a user would write them. */
    static MemberFinder in(View view) {
        KnownNames known = KnownNames.in(view);
        ReservedNames reserved = ReservedNames.in(view);
        return typed -> {
            String word = known.label(typed);
            // No member gets the rights of a name that an owner has given.
            Predicate<KnownNames.Named> mayBeMeant = named -> named instanceof KnownNames.Node
                    ? KnownNames.isCurrent(named) && !(named.name().equals(word) && reserved.contains(word))
                    : named instanceof KnownNames.GuestName;
            return ((KnownNames.Identified) known.find(typed, mayBeMeant)).id();
        };
    }

    /** Also accepts the full ids of these nodes, which need not be members any more. */
    default MemberFinder orIdOf(Collection<NodeId> nodes) {
        Map<String, NodeId> ids = nodes.stream().collect(Collectors.toMap(NodeId::toString, id -> id));
        return word -> Optional.ofNullable(ids.get(word)).orElseGet(() -> find(word));
    }

    /** Reduces the host names {@code NAME.weft} and {@code NAME.NETWORK.weft} to the name. */
    static String withoutDomain(String word) {
        return word.matches("[^.]+(\\.[^.]+)?\\.weft\\.?") ? word.substring(0, word.indexOf('.')) : word;
    }
}
