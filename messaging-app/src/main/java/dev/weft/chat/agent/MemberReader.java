package dev.weft.chat.agent;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Parses members from the agent's JSON. Unknown fields are ignored, and an invalid member or service is skipped without
 * affecting the others.
 */
final class MemberReader {
    static final int MAX_SERVICES = 32;
    private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F:.]{2,45}");

    private MemberReader() {}

    static List<AgentMember> all(JsonNode members) {
        return members.valueStream().flatMap(member -> one(member).stream()).toList();
    }

    static Optional<AgentMember> one(JsonNode node) {
        try {
            return Optional.of(new AgentMember(
                    NodeId.parse(node.path("id").asString()),
                    node.path("name").asString(),
                    status(node.path("status").asString()),
                    node.path("incarnation").asLong(),
                    Instant.parse(node.path("since").asString()),
                    addresses(node),
                    services(node.path("services")),
                    node.path("self").asBoolean(),
                    "",
                    Reasons.shortened(node.path("detail").asString()),
                    planned(node)));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static String planned(JsonNode node) {
        String reason = node.path("reason").asString();
        return !node.path("status").asString().equals("alive")
                        && List.of("stopped", "restarting").contains(reason)
                ? reason
                : "";
    }

    private static MemberStatus status(String word) {
        for (MemberStatus status : MemberStatus.values()) {
            if (status.word().equals(word)) {
                return status;
            }
        }
        return MemberStatus.DEAD;
    }

    private static List<InetAddress> addresses(JsonNode node) {
        List<InetAddress> addresses = new ArrayList<>();
        for (String field : List.of("meshIp6", "meshIp4")) {
            String text = node.path(field).asString("");
            if (ADDRESS.matcher(text).matches()) {
                addresses.add(InetAddress.ofLiteral(text));
            }
        }
        return addresses;
    }

    private static List<Service> services(JsonNode nodes) {
        List<Service> services = new ArrayList<>();
        for (JsonNode node : nodes) {
            if (services.size() == MAX_SERVICES) {
                break;
            }
            Map<String, String> attributes = new TreeMap<>();
            node.path("attributes")
                    .properties()
                    .forEach(attribute -> attributes.put(
                            attribute.getKey(), attribute.getValue().asString()));
            service(node, attributes).ifPresent(services::add);
        }
        return services;
    }

    /** Empty for a service that only a newer version understands, so that only its users are affected. */
    private static Optional<Service> service(JsonNode node, Map<String, String> attributes) {
        try {
            return Optional.of(
                    new Service(node.path("name").asString(), node.path("port").asInt(), attributes));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
