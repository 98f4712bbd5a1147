package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names that owners have given to hosts without an agent, and the aliases of members.
 *
 * @param tooOld always null, as {@code notes} is empty; programs of version 0.8 expect both fields
 */
public record NamesJson(List<NameJson> names, @Nullable String tooOld, List<String> notes) {
    /**
     * @param addresses none for an alias whose member has left or was revoked
     * @param hidden always false, since a given name prevails; programs of version 0.8 expect the field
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
            @Nullable String to) {}
}
