package dev.weft.agent.http.json;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.Map;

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
        Map<NodeId, List<String>> tags = RulesInForce.lasting(snapshot.view()).tags();
        return new ResetJson(
                reason,
                snapshot.version(),
                snapshot.view().members().stream()
                        .map(member -> MemberJson.of(member, snapshot, tags, null))
                        .toList());
    }
}
