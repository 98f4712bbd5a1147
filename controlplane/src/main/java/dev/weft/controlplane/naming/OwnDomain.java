package dev.weft.controlplane.naming;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeName;
import java.util.Map;
import java.util.Optional;

/** The owners' decision that every name in {@code .weft} also exists in a domain of their own. */
public final class OwnDomain {
    /** Leaves room for the longest name of a member. */
    public static final int MAX_LENGTH = DomainName.MAX_LENGTH - NodeName.MAX_LENGTH - 1;

    public static final String KEY = "own";
    public static final Topic<DomainName> TOPIC =
            new Topic<>("domain", true, domain -> Map.of("domain", domain.text()), OwnDomain::read);

    /** Covers example.org and example.co.uk. The full list of public suffixes changes too often to be shipped. */
    private static final String REGISTERED = "[^.]+\\.([^.]+|(ac|co|com|edu|gov|me|ne|net|or|org)\\.[a-z]{2})";

    private OwnDomain() {}

    /** The domain in force, whether or not this machine accepts it. */
    public static Optional<DomainName> in(View view) {
        return view.facts().of(TOPIC).stream().findFirst().map(Fact::value);
    }

    /** @throws IllegalArgumentException unless the network can have the domain to itself */
    public static DomainName check(DomainName domain) {
        domain.requireDirectable();
        String text = domain.text();
        if (domain.labels().size() < 2 || text.matches("(.*\\.)?(local|in-addr\\.arpa|ip6\\.arpa)")) {
            throw new IllegalArgumentException("'" + text + "' is in use outside this network: choose a subdomain of"
                    + " your own domain, such as home.example.org, or home.internal");
        } else if (text.matches(REGISTERED) && !text.matches(".*\\.(internal|lan|test)")) {
            throw new IllegalArgumentException("the network would hide all other names in " + text
                    + ", and any member could call itself www: give it a subdomain, such as mesh." + text);
        } else if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "the domain can have at most " + MAX_LENGTH + " characters, so that every name fits before it");
        }
        return domain;
    }

    private static DomainName read(String key, Map<String, String> fields) {
        if (!key.equals(KEY)) {
            throw new IllegalArgumentException("an unknown kind of domain");
        }
        return check(new DomainName(Topic.required(fields, "domain")));
    }
}
