package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that a program without a right learns of a member: what the hosts file says, and whether it is up. The fields are
 * those of {@link MemberJson}.
 */
public record PresenceJson(
        String id,
        String name,
        String status,
        @Nullable String meshIp4,
        String meshIp6,
        String meshAddress,
        boolean self) {
    /** That part of {@link MembersJson}. */
    public record Members(long viewVersion, List<PresenceJson> members, Map<String, String> hostNames) {
        public static Members of(MembersJson whole) {
            return new Members(whole.viewVersion(), current(whole.members()), whole.hostNames());
        }
    }

    /** That part of {@link ResetJson}. */
    public record Reset(String reason, long viewVersion, List<PresenceJson> members) {
        public static Reset of(ResetJson whole) {
            return new Reset(whole.reason(), whole.viewVersion(), current(whole.members()));
        }
    }

    /** That part of {@link EventJson}. */
    public record Event(
            String event,
            long viewVersion,
            PresenceJson member,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String previous,

            boolean alert) {
        public static Event of(EventJson whole) {
            return new Event(
                    whole.event(),
                    whole.viewVersion(),
                    PresenceJson.of(whole.member()),
                    whole.previous(),
                    whole.alert());
        }
    }

    private static List<PresenceJson> current(List<MemberJson> members) {
        return members.stream()
                .filter(MemberJson::isCurrent)
                .map(PresenceJson::of)
                .toList();
    }

    private static PresenceJson of(MemberJson member) {
        return new PresenceJson(
                member.id(),
                member.name(),
                member.status(),
                member.meshIp4(),
                member.meshIp6(),
                member.meshAddress(),
                member.self());
    }
}
