package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.controlplane.Account;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data of an event about one member.
 *
 * @param event {@code member-joined}, {@code member-dead}, …: the same as the event's name
 * @param viewVersion the version of the view that holds the change
 * @param entry {@code AUTHOR/SEQUENCE}: the entry that caused the change
 * @param member the member after the change, without the state of its tunnel
 * @param previous its status before; left out for a member that was not known
 * @param changes what else is new about it, in words, by field
 * @param alert whether a person should be told; see {@link MembershipEvent#alert}
 */
public record EventJson(
        String event,
        long viewVersion,
        String entry,
        MemberJson member,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String previous,
        Map<String, String> changes,
        boolean alert) {
    /** The events of one snapshot; a newcomer has one for every member. */
    public static List<EventJson> of(List<MembershipEvent> events, Snapshot snapshot) {
        Map<NodeId, List<String>> tags = events.isEmpty()
                ? Map.of()
                : RulesInForce.lasting(snapshot.view()).tags();
        return events.stream().map(event -> of(event, snapshot, tags)).toList();
    }

    private static EventJson of(MembershipEvent event, Snapshot snapshot, Map<NodeId, List<String>> tags) {
        Account before = event.before();
        return new EventJson(
                event.kind().word(),
                snapshot.version(),
                event.member().cause().toString(),
                MemberJson.of(event.member(), snapshot, tags, null),
                before == null ? null : before.now().status().word(),
                event.changes(),
                event.alert(snapshot).isPresent());
    }
}
