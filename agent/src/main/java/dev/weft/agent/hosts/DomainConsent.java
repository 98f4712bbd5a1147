package dev.weft.agent.hosts;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.View;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Optional;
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

    public boolean isUndecided(DomainName domain) {
        return !accepts(domain) && !declines(domain);
    }

    private boolean declines(DomainName domain) {
        return declined.contains(domain) || isNamedIn(declined, domain);
    }

    private static boolean isNamedIn(Set<DomainName> domains, DomainName domain) {
        return domains.stream().anyMatch(each -> !each.isRoot() && each.contains(domain));
    }

    /** The network's own domain, and those that have DNS servers. */
    public static List<DomainName> offered(View view) {
        return Stream.concat(
                        OwnDomain.in(view).stream(),
                        DnsServers.in(view).stream().map(DnsServers::domain))
                .distinct()
                .toList();
    }

    /** Names the network's domains that root has neither accepted nor declined; without evidence if there are none. */
    Finding undecided(View view) {
        List<DomainName> open = offered(view).stream().filter(this::isUndecided).toList();
        return Code.DOMAIN_NOT_ACCEPTED
                .found(open.isEmpty() ? "" : "this machine does not use the network's answers for " + describe(open))
                .mendedBy(Remedy.here("To use them", command("accept", open)).and(declining(open)));
    }

    /** Says how members come to use these domains; empty if none needs consent. */
    public static Optional<String> howToAgree(List<DomainName> domains) {
        List<DomainName> open =
                domains.stream().filter(domain -> !domain.isPrivate()).toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of("a member uses this once its root has agreed, with '" + command("accept", open)
                        + "'; guests need nothing");
    }

    public static String describe(List<DomainName> domains) {
        return domains.stream()
                .map(domain -> domain.isRoot() ? "all domains" : domain.text())
                .collect(Collectors.joining(" and "));
    }

    public static Remedy declining(List<DomainName> domains) {
        return Remedy.here("To do without", command("decline", domains));
    }

    /** @param verb accept or decline */
    public static String command(String verb, List<DomainName> domains) {
        return "weft dns " + verb + " " + domains.stream().map(DomainName::text).collect(Collectors.joining(" "));
    }
}
