package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The names that owners have given to hosts without an agent, and the aliases of members.
 *
 * @param tooOld the members whose agents do not know such names, as text; null if there are none
 * @param notes sentences about what keeps aliases from working
 */
public record NamesJson(List<NameJson> names, @Nullable String tooOld, List<String> notes) {
    /** An older agent omits the notes. */
    public NamesJson {
        notes = Objects.requireNonNullElse(notes, List.of());
    }

    /**
     * @param addresses none for an alias whose member has left or was revoked
     * @param hidden true only from an agent of version 0.3, where a member or a guest of this name wins
     * @param member null unless it is an alias
     */
    public record NameJson(
            String name,
            List<String> addresses,
            boolean hidden,
            NamedNodeJson givenBy,
            @Nullable NamedNodeJson member) {}

    /** The request to give a name, either to addresses or to a member. */
    public record Request(
            @Nullable String name,
            @Nullable List<@Nullable String> addresses,
            // An older agent refuses fields that it does not know.
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String to) {}
}
