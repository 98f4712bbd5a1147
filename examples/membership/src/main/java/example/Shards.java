package example;

import dev.weft.controlplane.Member;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Shares out keys by rendezvous hashing. Members that see the same workers agree without a message, and only the keys
 * of a worker that goes are moved.
 */
final class Shards {
    private Shards() {}

    /** A suspect keeps its keys, since most suspicions are refuted. */
    static Optional<Member> ownerOf(String key, List<Member> members) {
        return members.stream()
                .filter(member -> member.status().isPresent())
                .filter(member -> "worker".equals(member.metadata().get("role")))
                .max(Comparator.comparing(member -> weight(key, member)));
    }

    /** A hash that is the same in every process. */
    private static UUID weight(String key, Member member) {
        return UUID.nameUUIDFromBytes((member.id() + " " + key).getBytes(StandardCharsets.UTF_8));
    }
}
