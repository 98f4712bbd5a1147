package dev.weft.agent.hosts;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.naming.DomainName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which of the network's public domains a member says it has accepted. It is only shown, and decides nothing.
 *
 * @param digests one for each domain, since the names of all would not fit into a fact
 */
public record AcceptedDomains(Set<String> digests) {
    public static final AcceptedDomains NONE = new AcceptedDomains(Set.of());
    public static final String KEY = "domains";

    private static final String FIELD = "digests";

    public static final Topic<AcceptedDomains> TOPIC = new Topic<>(
            "accepted",
            false,
            accepted -> Map.of(FIELD, accepted.digests().stream().sorted().collect(Collectors.joining(" "))),
            (key, fields) -> new AcceptedDomains(
                    Set.copyOf(List.of(Topic.required(fields, FIELD).split(" ", -1)))));

    /** It gives away nothing of the settings beyond what the network offers. */
    public static AcceptedDomains of(DomainConsent consent, View view) {
        return new AcceptedDomains(DomainConsent.offered(view).stream()
                .filter(domain -> !domain.isPrivate() && consent.accepts(domain))
                .map(AcceptedDomains::digest)
                .collect(Collectors.toSet()));
    }

    /** The members that say so of this domain. */
    public static List<Member> by(DomainName domain, View view) {
        return view.facts().of(TOPIC).stream()
                .filter(fact -> fact.key().equals(KEY) && fact.value().digests().contains(digest(domain)))
                .flatMap(fact -> view.member(fact.author()).stream())
                .toList();
    }

    private static String digest(DomainName domain) {
        return Integer.toHexString(domain.text().hashCode());
    }
}
