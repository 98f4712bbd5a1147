package dev.weft.agent.http.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code POST /v1/take-backs}.
 *
 * @param notes what was not taken back
 */
public record TakeBackJson(String device, List<String> notes) {
    /** @param since RFC 3339; null for all that was decided from the device */
    public record Request(@Nullable String device, @Nullable String since) {}
}
