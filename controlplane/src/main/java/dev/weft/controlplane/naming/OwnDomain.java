package dev.weft.controlplane.naming;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The owners' decision that every name in {@code .weft} also exists in a domain of their own. */
public final class OwnDomain {
    /** Leaves room for the longest name of a member. */
    public static final int MAX_LENGTH = DomainName.MAX_LENGTH - NodeName.MAX_LENGTH - 1;

    private static final String DOMAIN = "domain";

    public static final String KEY = "own";
    public static final Topic<DomainName> TOPIC =
            new Topic<>("domain", true, domain -> Map.of(DOMAIN, domain.text()), OwnDomain::read);

    /** Covers example.org and example.co.uk. The full list of public suffixes changes too often to be shipped. */
    private static final String REGISTERED = "[^.]+\\.([^.]+|(ac|co|com|edu|gov|me|ne|net|or|org)\\.[a-z]{2})";

    /** Takes the place of the field with the domain, so that agents before version 0.6 find none. */
    private static final String WITHHELD = "withheld";

    /** A fact has room for so many of the longest. */
    private static final int MAX_WITHHELD = 3;

    private OwnDomain() {}

    /** The domain in force, whether or not this machine accepts it. */
    public static Optional<DomainName> in(View view) {
        return view.facts().of(TOPIC).stream().findFirst().map(Fact::value);
    }

    /** The domains between which an owner has yet to decide. Their queries fail, and do not leave the network. */
    public static List<DomainName> withheld(View view) {
        return view.facts().shelves().getOrDefault(new Facts.Shelf(TOPIC.name(), true), List.of()).stream()
                .filter(fact -> fact.key().equals(KEY))
                .flatMap(fact -> withheldBy(fact.value()).stream())
                .toList();
    }

    /** The same for the fields of one statement. */
    public static List<DomainName> withheldBy(Map<String, String> fields) {
        return fields.containsKey(DOMAIN)
                ? List.of()
                : named(fields).limit(MAX_WITHHELD).toList();
    }

    /** The fields that withhold the domains of both statements; none if neither has one. */
    public static Map<String, String> withholding(Map<String, String> one, Map<String, String> other) {
        String domains = Stream.concat(named(one), named(other))
                .map(DomainName::text)
                .distinct()
                .sorted()
                .limit(MAX_WITHHELD)
                .collect(Collectors.joining(","));
        return domains.isEmpty() ? Map.of() : Map.of(WITHHELD, domains);
    }

    private static Stream<DomainName> named(Map<String, String> fields) {
        try {
            return Stream.of(fields.getOrDefault(DOMAIN, fields.getOrDefault(WITHHELD, ""))
                            .split(",", -1))
                    .map(text -> check(new DomainName(text)))
                    .toList()
                    .stream();
        } catch (IllegalArgumentException removedOrUnreadable) {
            return Stream.empty();
        }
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
        return check(new DomainName(Topic.required(fields, DOMAIN)));
    }
}
