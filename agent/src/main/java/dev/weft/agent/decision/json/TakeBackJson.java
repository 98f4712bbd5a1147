package dev.weft.agent.decision.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code POST /v1/take-backs}.
 *
 * @param notes what was not taken back
 * @param alsoOut the members that are out because they came in through the device
 */
public record TakeBackJson(String device, List<String> notes, List<NamedNodeJson> alsoOut) {
    /**
     * @param since RFC 3339; null for all that was decided from the device
     * @param remove true also removes the device, which is no member
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Request(
            @Nullable String device,
            @Nullable String since,
            @Nullable Boolean remove) {}
}
