package dev.weft.agent.http;

import dev.weft.agent.announcement.OwnServices;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.ServiceJson;
import dev.weft.agent.http.json.ServiceRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Changes the services that this machine offers. Changes run one at a time, and each returns once it is announced. */
record ServiceRoutes(AgentNode agent) {
    private static final int ANY_PORT = 1;

    void register(RoutesConfig routes) {
        routes.put("/v1/services/{name}", this::put);
        routes.delete("/v1/services/{name}", this::delete);
    }

    private void put(Context context) throws IOException {
        String name = name(context);
        Service service =
                service(name, RequestBody.read(context, ServiceRequestJson.class, AgentServer.MAX_BODY_BYTES));
        agent.changeServices(before -> {
            List<Service> services = new ArrayList<>(before);
            services.removeIf(other -> other.name().equals(name));
            if (services.size() >= agent.maxServices()) {
                throw new Problem(
                        409,
                        "this machine announces " + services.size()
                                + " services, which is the maximum; withdraw one of "
                                + String.join(
                                        ", ",
                                        services.stream().map(Service::name).toList()));
            }
            services.add(service);
            return services;
        });
        Answers.json(context, ServiceJson.of(service));
    }

    private void delete(Context context) {
        String name = name(context);
        agent.changeServices(before -> {
            List<Service> services = new ArrayList<>(before);
            if (!services.removeIf(other -> other.name().equals(name))) {
                throw new Problem(404, "this machine announces no service '" + name + "'");
            }
            return services;
        });
        context.status(204);
    }

    private String name(Context context) {
        String name = context.pathParam("name");
        RequestException.checked("name", () -> new Service(name, ANY_PORT, Map.of()));
        if (name.equals(Service.MESH)) {
            throw new Problem(409, "'" + name + "' is announced by the agent itself: choose another name");
        }
        if (OwnServices.FOLLOWING_SETTINGS.contains(name)) {
            String setting = switch (name) {
                case Service.RELAY -> "relay";
                case NamedEndpoint.SERVICE -> "publicEndpoint";
                default -> "metricsPort";
            };
            throw new Problem(409, "'" + name + "' follows the setting " + setting + " and nothing else");
        }
        return name;
    }

    private static Service service(String name, ServiceRequestJson body) {
        Integer port = body.port();
        if (port == null) {
            throw Problem.ofField("port", "a service needs a port: 1 to 65535");
        }
        RequestException.checked("port", () -> new Service(name, port, Map.of()));
        Map<String, @Nullable String> attributes = Objects.requireNonNullElse(body.attributes(), Map.of());
        attributes.forEach((key, value) -> {
            if (value == null) {
                throw Problem.ofField("attributes." + key, "an attribute must be a string, not null");
            }
        });
        return RequestException.checked("attributes", () -> new Service(name, port, checkedTexts(attributes)));
    }

    @SuppressWarnings("NullAway") // the caller has just checked for nulls
    private static Map<String, String> checkedTexts(Map<String, @Nullable String> attributes) {
        return Map.copyOf(attributes);
    }
}
