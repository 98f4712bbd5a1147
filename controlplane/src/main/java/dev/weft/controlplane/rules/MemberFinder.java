package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** Accepts the current members and guests by name, host name, id or short id, as a user would write them. */
    static MemberFinder in(View view) {
        List<Member> members =
                Guest.withMembers(view).stream().filter(MemberNames::isCurrent).toList();
        ReservedNames reserved = ReservedNames.in(view);
        Set<NodeId> claimants =
                reserved.claimants(view).stream().map(Member::id).collect(Collectors.toSet());
        return typed -> {
            String word = withoutDomain(typed);
            for (Predicate<Member> matcher : List.<Predicate<Member>>of(
                    member -> member.id().toString().equals(word),
                    member -> member.name().equals(word),
                    member -> couldMean(word, member))) {
                List<Member> found = members.stream()
                        .filter(matcher)
                        .filter(member -> !(claimants.contains(member.id())
                                && member.name().equals(word)))
                        .toList();
                if (found.size() > 1) {
                    throw new IllegalArgumentException(found.size() + " members are called '" + word
                            + "': name one by its id, "
                            + found.stream()
                                    .map(member -> member.id().toString())
                                    .collect(Collectors.joining(" or ")));
                }
                if (!found.isEmpty()) {
                    return found.get(0).id();
                }
            }
            throw new IllegalArgumentException(
                    reserved.hosts().contains(word)
                            ? "'" + word
                                    + "' is the name that an owner has given to a host, which is no member; 'weft name' shows its address"
                            : unknown(word, view));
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

    /** Whether the word is the member's name, id or short id, or the host name it gets when its name is shared. */
    static boolean couldMean(String word, Member member) {
        String shortId = member.id().shortText();
        return word.equals(member.name())
                || word.equals(shortId)
                || word.equals(member.id().toString())
                || word.equals(member.name() + "-" + shortId);
    }

    /** Says that no member has this name, and suggests one. */
    static String unknown(String word, View view) {
        return "no member is called '" + word + "'"
                + nearest(
                        word,
                        view.members().stream().filter(MemberNames::isCurrent).toList());
    }

    private static String nearest(String word, List<Member> members) {
        return members.stream()
                .map(Member::name)
                .min(Comparator.comparingInt(name -> distance(word, name)))
                .filter(name -> distance(word, name) <= Math.max(1, word.length() / 3))
                .map(name -> "; did you mean '" + name + "'?")
                .orElse("; 'weft members' lists them");
    }

    /** The Levenshtein edit distance. */
    private static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int changed = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[other.length()];
    }
}
