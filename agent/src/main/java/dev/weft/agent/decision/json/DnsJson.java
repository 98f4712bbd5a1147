package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network's DNS servers.
 *
 * @param notes sentences about what keeps them from working, and the remedy
 * @param remarks those of the notes that call for no action
 */
public record DnsJson(List<ZoneJson> domains, List<String> notes, List<String> remarks) {
    /**
     * @param accepted whether this machine's settings let it use these servers
     * @param obstacle why its programs do not use them even so; null if nothing is known to be in the way
     * @param acceptedBy the members that say they have accepted the domain; null if it needs no consent
     */
    public record ZoneJson(
            String domain,
            List<ServerJson> servers,
            boolean accepted,
            @Nullable String obstacle,
            @Nullable List<NamedNodeJson> acceptedBy) {}

    /**
     * @param member null for a server that is known by its address
     * @param address null for a member that has left or was revoked
     */
    public record ServerJson(
            @Nullable NamedNodeJson member, @Nullable String address) {}

    /** The body of {@code POST /v1/dns}. */
    public record Request(@Nullable String domain, @Nullable List<@Nullable String> servers) {}
}
