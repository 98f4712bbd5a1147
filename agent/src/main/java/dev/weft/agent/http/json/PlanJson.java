package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the agent would do now.
 *
 * @param steps in execution order; empty when nothing needs to change
 * @param skipped messages for the user about members that get no peer because their record is invalid
 */
public record PlanJson(List<StepJson> steps, List<String> skipped) {
    /**
     * One step.
     *
     * @param step what sort of step: {@code add-peer}, {@code remove-peer}, {@code add-address}, …
     * @param description describes the step to the user
     * @param peer the affected peer's WireGuard key; left out when no peer is affected
     * @param name that peer's display name; left out when unknown
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StepJson(
            String step,
            String description,
            @Nullable String peer,
            @Nullable String name) {}
}
