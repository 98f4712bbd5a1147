package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network's own domain.
 *
 * @param domain null if it has none
 * @param accepted whether this machine's settings let it use the domain
 * @param acceptedBy the members that say they have accepted the domain; null if it needs no consent
 * @param notes sentences about what keeps it from working, and the remedy
 * @param remarks those of the notes that call for no action
 */
public record DomainJson(
        @Nullable String domain,
        boolean accepted,
        @Nullable List<NamedNodeJson> acceptedBy,
        List<String> notes,
        List<String> remarks) {
    /** The body of {@code POST /v1/domain}. */
    public record Request(@Nullable String domain) {}
}
