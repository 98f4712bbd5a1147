package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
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

    /** Accepts names, ids and short ids, as a user would write them. */
    static MemberFinder in(View view) {
        List<Member> members = view.members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT && member.status() != MemberStatus.REVOKED)
                .toList();
        return word -> {
            for (Function<Member, String> way : List.<Function<Member, String>>of(
                    member -> member.id().toString(),
                    Member::name,
                    member -> member.id().shortText())) {
                List<Member> found = members.stream()
                        .filter(member -> way.apply(member).equals(word))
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
            throw new IllegalArgumentException("no member is called '" + word + "'" + nearest(word, members));
        };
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
