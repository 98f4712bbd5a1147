package dev.weft.agent.plane;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes that switching to another control plane would cause.
 *
 * @param plane the kind of plane
 * @param source the coordinator's address, or the members file; null for {@code gossip}
 * @param asOf the members file's timestamp (RFC 3339); otherwise null
 * @param members how many members the plane knows
 * @param changes usually none
 * @param lacks members known to this machine but not to the plane, which cannot be used if there are any
 */
public record PlaneCheckJson(
        String plane,
        @Nullable String source,
        @Nullable String asOf,
        int members,
        List<ChangeJson> changes,
        List<String> lacks) {
    /**
     * A change to one member.
     *
     * @param id 26 characters
     * @param name the member's name
     * @param text a human-readable description of the change
     */
    public record ChangeJson(String id, String name, String text) {}
}
