package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Lookup;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Shows and checks access rules, and explains who and what can be reached. */
record RulesRoutes(AgentNode agent) {
    private static final int MAX_PORT = 65_535;

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/rules", context -> agent.rules().state());
        Answers.readJson(routes, "/v1/access", this::access);
        Answers.readJson(routes, "/v1/lookup/{name}", context -> new Lookup(agent).of(context.pathParam("name")));
        Answers.readJson(routes, "/v1/enforcement", context -> {
            Snapshot snapshot = agent.snapshot();
            return EnforcementJson.of(snapshot.view())
                    .about(agent.rules().rulebook(snapshot).of(Versions.author(snapshot, false)));
        });
        Answers.readJson(routes, "/v1/enforcement/all", context -> EnforcementJson.ofAll(agent.view()));
        routes.post("/v1/rules/check", context -> {
            RulesRequestJson request = request(context);
            boolean listsFaults = Routes.flag(context, "faults");
            Answers.json(context, RequestException.checked("text", () -> check(request, listsFaults)));
        });
    }

    /** For an editor, faults are an ordinary answer. */
    private RulesCheckJson check(RulesRequestJson request, boolean listsFaults) {
        try {
            return agent.rules().check(request);
        } catch (IllegalArgumentException e) {
            if (listsFaults && e.getCause() instanceof RuleException invalid) {
                return RulesCheckJson.of(invalid);
            }
            throw e;
        }
    }

    static RulesRequestJson request(Context context) throws IOException {
        return checked(RequestBody.read(context, RulesRequestJson.class, AgentServer.MAX_BODY_BYTES));
    }

    static RulesRequestJson checked(RulesRequestJson request) {
        if (request.text() == null) {
            throw Problem.ofField(
                    "text", "the text of the rules is missing; the line 'default allow' alone lifts them");
        }
        Long trial = request.trialSeconds();
        if (trial != null && trial < 1) {
            throw Problem.ofField("trialSeconds", "a trial takes at least a second");
        }
        return request;
    }

    private AccessJson access(Context context) {
        String from = needed(context, "from");
        String to = needed(context, "to");
        String port = context.queryParam("port");
        if (port != null && (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT)) {
            throw Problem.ofField("port", "'" + port + "' is not a port: use a number from 1 to " + MAX_PORT);
        }
        int number = port == null ? 0 : Integer.parseInt(port);
        Protocol protocol = protocol(context.queryParam("protocol"));
        return RequestException.checked("from", () -> agent.rules().explain(from, to, number, protocol));
    }

    private static @Nullable Protocol protocol(@Nullable String keyword) {
        return keyword == null
                ? null
                : Arrays.stream(Protocol.values())
                        .filter(protocol -> protocol.keyword().equalsIgnoreCase(keyword))
                        .findFirst()
                        .orElseThrow(() ->
                                Problem.ofField("protocol", "'" + keyword + "' is not a protocol: use tcp or udp"));
    }

    private static String needed(Context context, String name) {
        String value = context.queryParam(name);
        if (value == null || value.isBlank()) {
            throw Problem.ofField(name, "say which member: " + name + "=NAME");
        }
        return value;
    }
}
