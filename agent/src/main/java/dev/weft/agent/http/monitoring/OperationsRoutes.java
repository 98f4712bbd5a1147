package dev.weft.agent.http.monitoring;

import dev.weft.agent.announcement.OwnServices;
import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.HealthJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Readiness;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The routes for supervisors and monitoring. */
public record OperationsRoutes(AgentNode agent, Metrics metrics) {
    private static final int MAX_PORT = 65_535;
    private static final Set<String> TARGET_PARAMETERS = Set.of("service", "port");

    /** The lines of the metrics that tell no more than the agent's health, and who is up. */
    private static final Pattern OPEN_METRICS = Pattern.compile(
            "(# \\w+ )?weft_(healthy|ready|warnings|enforcement_failed|members|member_missed|tunnel_up)[ {].*");

    public void register(RoutesConfig routes) {
        Answers.read(routes, "/healthz", context -> health(context, Readiness.failures(agent)));
        Answers.read(routes, "/readyz", context -> health(context, Readiness.unreadiness(agent)));
        Answers.read(routes, "/metrics", this::metrics);
        Answers.readJson(routes, "/v1/sd/prometheus", this::targets);
        Answers.read(routes, "/openapi.json", OperationsRoutes::openApi);
    }

    private static void openApi(Context context) throws IOException {
        try (InputStream document = OperationsRoutes.class.getResourceAsStream("/dev/weft/agent/http/openapi.json")) {
            Answers.write(
                    context, 200, Answers.JSON, Objects.requireNonNull(document).readAllBytes());
        }
    }

    private void metrics(Context context) throws IOException {
        String text = metrics.text();
        if (AccessCheck.isWithoutRight(context)) {
            text = text.lines().filter(OPEN_METRICS.asMatchPredicate()).collect(Collectors.joining("\n", "", "\n"));
        }
        Answers.write(context, 200, MetricsText.CONTENT_TYPE, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void health(Context context, List<String> reasons) throws IOException {
        // A reason may name addresses, routes and files.
        List<String> told = !reasons.isEmpty() && AccessCheck.isWithoutRight(context)
                ? List.of("'sudo weft status' says why")
                : reasons;
        Answers.write(context, reasons.isEmpty() ? 200 : 503, Answers.JSON, Json.bytes(HealthJson.of(told)));
    }

    private List<PrometheusTargets.Group> targets(Context context) {
        Answers.requireKnown(context, TARGET_PARAMETERS);
        String service = context.queryParam("service");
        String port = context.queryParam("port");
        if (service != null && port != null) {
            throw Problem.ofField("port", "a service has its own port: give service or port, not both");
        }
        // Their attributes hold public endpoints and the state of the rules.
        if (service != null
                && !service.equals(OwnServices.METRICS)
                && OwnServices.FOLLOWING_SETTINGS.contains(service)
                && AccessCheck.isWithoutRight(context)) {
            throw new Problem(
                    403, "'" + service + "' is the agents' own service: ask for it on the agent's Unix socket");
        }
        String offered = service == null && port == null ? OwnServices.METRICS : service;
        return PrometheusTargets.of(agent.snapshot(), offered, port(port));
    }

    private static int port(@Nullable String text) {
        if (text == null) {
            return 0;
        }
        try {
            int port = Integer.parseInt(text);
            if (port >= 1 && port <= MAX_PORT) {
                return port;
            }
        } catch (NumberFormatException e) {
            // Refused below, like a number that is out of range.
        }
        throw Problem.ofField("port", "port is a number from 1 to " + MAX_PORT + ", not '" + text + "'");
    }
}
