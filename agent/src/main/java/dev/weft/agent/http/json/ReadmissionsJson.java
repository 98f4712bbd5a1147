package dev.weft.agent.http.json;

import java.util.List;

/**
 * Machines and invites that a revoked admin has revoked or withdrawn in entries that no longer count.
 *
 * @param members ordered by name
 * @param invites their names, in order
 */
public record ReadmissionsJson(List<NamedNodeJson> members, List<String> invites) {
    public static final ReadmissionsJson NONE = new ReadmissionsJson(List.of(), List.of());
}
