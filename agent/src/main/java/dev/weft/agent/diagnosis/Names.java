package dev.weft.agent.diagnosis;

import dev.weft.controlplane.Member;
import java.util.Collection;
import java.util.stream.Collectors;

/** Lists members in a sentence. */
final class Names {
    private static final int MAX_NAMED = 4;

    private Names() {}

    /** {@code a, b, c, d and 3 more} */
    static String of(Collection<Member> members) {
        return members.stream().limit(MAX_NAMED).map(Member::name).collect(Collectors.joining(", "))
                + (members.size() > MAX_NAMED ? " and " + (members.size() - MAX_NAMED) + " more" : "");
    }
}
