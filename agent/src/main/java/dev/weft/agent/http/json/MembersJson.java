package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.agent.decision.json.GuestJson;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The view.
 *
 * @param viewVersion increases with every change on the responding node
 * @param members ordered by id
 * @param guests omitted if there are none
 * @param hostNames by member id, the name in the hosts file, such as {@code node2.weft}
 */
public record MembersJson(
        long viewVersion,
        List<MemberJson> members,
        Map<String, String> hostNames,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<GuestJson> guests) {

    public MembersJson withGuests(List<GuestJson> all) {
        return all.isEmpty() ? this : new MembersJson(viewVersion, members, hostNames, all);
    }
}
