package dev.weft.agent.hosts;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.View;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The domains in which a network may answer for names on this machine. Whoever changes the machine takes them from the
 * settings, which belong to root, so neither an owner nor the agent can claim a public domain.
 *
 * @param listed those in the setting {@code acceptDomains}
 * @param declined those in the setting {@code declineDomains}
 */
public record DomainConsent(Set<DomainName> listed, Set<DomainName> declined) {
    public static final DomainConsent NONE = new DomainConsent(Set.of());

    public DomainConsent {
        listed = Set.copyOf(listed);
        declined = Set.copyOf(declined);
    }

    /** Declines nothing. */
    public DomainConsent(Set<DomainName> listed) {
        this(listed, Set.of());
    }

    /** Whether the domain is private or lies in a listed one, and is not declined. */
    public boolean accepts(DomainName domain) {
        return !declines(domain) && (domain.isPrivate() || listed.stream().anyMatch(each -> each.contains(domain)));
    }

    /** Only where root names the domain. Elsewhere, ssh's warning is what gives a redirected name away. */
    boolean acceptsHostKey(DomainName host) {
        return !declines(host) && isNamedIn(listed, host);
    }

    private boolean declines(DomainName domain) {
        return declined.contains(domain) || isNamedIn(declined, domain);
    }

    private static boolean isNamedIn(Set<DomainName> domains, DomainName domain) {
        return domains.stream().anyMatch(each -> !each.isRoot() && each.contains(domain));
    }

    /** Names the network's domains that root has neither accepted nor declined; without evidence if there are none. */
    Finding undecided(View view) {
        List<DomainName> open = Stream.concat(
                        OwnDomain.in(view).stream(),
                        DnsServers.in(view).stream().map(DnsServers::domain))
                .filter(domain -> !accepts(domain) && !declines(domain))
                .distinct()
                .toList();
        String names = open.stream()
                .map(domain -> domain.isRoot() ? "all domains (\".\")" : domain.text())
                .collect(Collectors.joining(" and "));
        return Code.DOMAIN_NOT_ACCEPTED.found(
                open.isEmpty()
                        ? ""
                        : "this machine does not use the network's answers for " + names + ": set acceptDomains = "
                                + list(listed, open) + " to use them, or declineDomains = " + list(declined, open)
                                + " to do without, and restart the agent");
    }

    private static String list(Collection<DomainName> present, List<DomainName> added) {
        return Stream.concat(present.stream(), added.stream())
                .map(DomainName::text)
                .sorted()
                .collect(Collectors.joining("\", \"", "[\"", "\"]"));
    }
}
