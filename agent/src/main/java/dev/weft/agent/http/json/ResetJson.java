package dev.weft.agent.http.json;

import dev.weft.controlplane.Snapshot;
import java.util.List;

/**
 * The data of the {@code reset} event, which replaces the client's entire state.
 *
 * @param reason {@code first}: the client did not ask to resume; {@code gone}: the missed events are no longer kept, or
 *     belong to another run of the agent; {@code overrun}: changes came faster than the agent could report them
 * @param viewVersion the version of the view
 * @param members all members, without the state of their tunnels
 */
public record ResetJson(String reason, long viewVersion, List<MemberJson> members) {
    public static ResetJson of(String reason, Snapshot snapshot) {
        return new ResetJson(
                reason,
                snapshot.version(),
                snapshot.view().members().stream()
                        .map(member -> MemberJson.of(
                                member,
                                snapshot.view().owners().roleOf(member),
                                member.id().equals(snapshot.self()),
                                null))
                        .toList());
    }
}
