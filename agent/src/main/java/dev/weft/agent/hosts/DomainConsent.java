package dev.weft.agent.hosts;

import dev.weft.controlplane.naming.DomainName;
import java.util.Set;

/**
 * The domains in which a network may answer for names on this machine. Whoever changes the machine takes them from the
 * settings, which belong to root, so neither an owner nor the agent can claim a public domain.
 *
 * @param listed those in the setting {@code acceptDomains}
 */
public record DomainConsent(Set<DomainName> listed) {
    public static final DomainConsent NONE = new DomainConsent(Set.of());

    public DomainConsent {
        listed = Set.copyOf(listed);
    }

    /** Whether the domain is private, or lies in a listed one. */
    public boolean accepts(DomainName domain) {
        return listed.contains(DomainName.ROOT) || acceptsHostKeys(domain);
    }

    /** Whoever lets the network answer every query has not agreed that it vouches for every SSH server. */
    boolean acceptsHostKeys(DomainName domain) {
        return domain.isPrivate() || listed.stream().anyMatch(each -> !each.equals(DomainName.ROOT) && each.contains(domain));
    }
}
