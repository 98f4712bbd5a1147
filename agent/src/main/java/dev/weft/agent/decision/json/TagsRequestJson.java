package dev.weft.agent.decision.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code PUT /v1/members/{idOrName}/tags}.
 *
 * @param member ignored, since the route has it in its path; programs of version 0.8 may send it
 * @param tags all the tags that it is to have
 * @param declare whether to accept tags that the rules do not know yet
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TagsRequestJson(
        @Nullable String member,
        @Nullable List<String> tags,
        @Nullable Boolean declare) {}
