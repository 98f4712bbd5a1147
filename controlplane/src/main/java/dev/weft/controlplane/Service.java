package dev.weft.controlplane;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A service that a node offers on its mesh address.
 *
 * @param name {@code [a-z0-9-]}, at most 32 characters
 * @param port 1 to 65535
 * @param attributes at most 8 short texts (key ≤ 32, value ≤ 128 characters)
 */
public record Service(String name, int port, Map<String, String> attributes) {
    /** A node that announces this service relays traffic between members that cannot reach each other. */
    public static final String RELAY = "weft-relay";

    /**
     * An attribute of {@link #RELAY}: the node relays by default, and so only for pairs whose tunnel it cannot read.
     */
    public static final String RELAY_BY_DEFAULT = "default";

    /** An attribute of {@link #RELAY}: the address families that the node forwards. */
    public static final String RELAY_PASSES = "passes";

    /** An attribute of {@link #MESH}: the address families of the node's mesh interface. */
    public static final String MESH_CARRIES = "carries";

    public static final String IPV4_ONLY = "ipv4";
    public static final String IPV4_AND_IPV6 = "ipv4,ipv6";

    /** Properties of the mesh itself at this node; announced only if they differ from what other members assume. */
    public static final String MESH = "weft-mesh";

    /**
     * An attribute of {@link #MESH}: how many milliseconds the agent may stall because its machine is slow and still
     * starting.
     */
    public static final String MESH_STANDSTILL = "standstillMillis";

    /** An attribute of {@link #MESH}: the control plane that the agent uses, unless it is the decentralized one. */
    public static final String MESH_PLANE = "plane";

    /**
     * An attribute of {@link #MESH}: {@link #RULES_ENFORCED} if access rules bind this node and it enforces them,
     * {@link #RULES_ABLE} if none bind it but it could enforce them. Older agents do not support rules and omit the
     * attribute.
     */
    public static final String MESH_RULES = "rules";

    /** An attribute of {@link #MESH}: the agent's version, for display only. */
    public static final String MESH_VERSION = "version";

    public static final String RULES_ENFORCED = "enforced";
    public static final String RULES_ABLE = "able";

    /** An attribute of {@link #MESH}: the revocations and rules in force on the node, see {@code rules.Applied}. */
    public static final String MESH_APPLIED = "applied";

    /** How {@link #MESH_APPLIED} begins while a newcomer does not hold the whole ledger yet. */
    public static final String APPLIED_JOINING = "joining";

    /** Its attributes are a member's {@link Member#metadata}. */
    public static final String METADATA = "weft-metadata";

    public static final int MAX_ATTRIBUTES = 8;
    public static final int MAX_KEY_LENGTH = 32;
    public static final int MAX_VALUE_LENGTH = 128;
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /** Parses another node's attribute as a number of milliseconds; returns 0 if it is not a valid number. */
    public static long number(@Nullable String value) {
        return value != null && NUMBER.matcher(value).matches() ? Long.parseLong(value) : 0;
    }

    /** Whether a node with these services has IPv6 on its mesh interface, as nearly all have. */
    public static boolean carriesIpv6(List<Service> services) {
        return services.stream()
                .noneMatch(service -> service.name().equals(MESH)
                        && IPV4_ONLY.equals(service.attributes().get(MESH_CARRIES)));
    }

    /** Whether a node with these services says that it enforces the access rules that bind it. */
    public static boolean enforcesRules(List<Service> services) {
        return saysOfRules(services, Set.of(RULES_ENFORCED));
    }

    /** Whether a node with these services would enforce access rules if any bound it. */
    public static boolean couldEnforceRules(List<Service> services) {
        return saysOfRules(services, Set.of(RULES_ENFORCED, RULES_ABLE));
    }

    private static boolean saysOfRules(List<Service> services, Set<String> words) {
        return meshAttribute(services, MESH_RULES).filter(words::contains).isPresent();
    }

    /** All but {@link #MESH}, which carries the agent's own state and is nothing that the member offers. */
    public static List<Service> offered(List<Service> services) {
        return services.stream().filter(service -> !service.name().equals(MESH)).toList();
    }

    /** An attribute of {@link #MESH} among these services. */
    public static Optional<String> meshAttribute(List<Service> services, String name) {
        for (Service service : services) {
            String value = service.name().equals(MESH) ? service.attributes().get(name) : null;
            if (value != null) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }

    public Service {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("service name '" + name + "' is not lower-case letters, digits and '-'");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
        if (attributes.size() > MAX_ATTRIBUTES) {
            throw new IllegalArgumentException("more than " + MAX_ATTRIBUTES + " attributes");
        }
        attributes.forEach((key, value) -> {
            if (key.isEmpty() || key.length() > MAX_KEY_LENGTH || value.length() > MAX_VALUE_LENGTH) {
                throw new IllegalArgumentException("attribute '" + key + "' is too long or empty");
            }
        });
        attributes = java.util.Collections.unmodifiableMap(new TreeMap<>(attributes));
    }
}
