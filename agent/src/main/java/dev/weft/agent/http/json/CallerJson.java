package dev.weft.agent.http.json;

import dev.weft.agent.decision.json.NamedNodeJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who calls from an address.
 *
 * @param kind {@code member} or {@code guest}
 * @param tags as in force, sorted
 * @param gateway null for a member
 */
public record CallerJson(
        String address,
        String id,
        String name,
        String kind,
        List<String> tags,
        @Nullable NamedNodeJson gateway) {}
