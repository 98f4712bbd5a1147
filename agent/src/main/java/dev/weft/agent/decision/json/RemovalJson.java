package dev.weft.agent.decision.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.controlplane.routing.Guest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code POST /v1/removals} has removed.
 *
 * @param notes what stays although the user may expect it to go
 */
public record RemovalJson(List<NamedNodeJson> members, List<String> guests, List<String> invites, List<String> notes) {
    /**
     * The body of a removal and of its preview.
     *
     * @param names members, guests, and tags written as {@code tag:NAME}
     * @param shown the ids of a preview's changes, beyond which nothing may be removed; null for no such limit
     * @param keepInvites true leaves their open invites alone
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Request(
            @Nullable List<String> names,
            @Nullable List<String> shown,
            @Nullable Boolean keepInvites) {}

    public static RemovalJson of(RemovalPlan removal) {
        return new RemovalJson(
                removal.members().stream().map(NamedNodeJson::of).toList(),
                removal.guests().stream().map(Guest::name).toList(),
                removal.invites(),
                removal.notes());
    }
}
