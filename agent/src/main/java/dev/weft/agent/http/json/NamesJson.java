package dev.weft.agent.http.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names that owners have given to hosts without an agent.
 *
 * @param tooOld the members whose agents do not know such names, as text; null if there are none
 */
public record NamesJson(List<NameJson> names, @Nullable String tooOld) {
    /** @param hidden true only from an agent of version 0.3, where a member or a guest of this name wins */
    public record NameJson(String name, List<String> addresses, boolean hidden, NamedNodeJson givenBy) {}

    /** The request to give a name. */
    public record Request(@Nullable String name, @Nullable List<@Nullable String> addresses) {}
}
