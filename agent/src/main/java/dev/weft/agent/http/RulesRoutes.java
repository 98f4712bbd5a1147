package dev.weft.agent.http;

import dev.weft.agent.decision.Decision;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Lookup;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.edit.Remarks;
import dev.weft.agent.rules.edit.RulesEdit;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows, checks and signs access rules, and explains who and what can be reached. */
final class RulesRoutes {
    private static final int MAX_PORT = 65_535;

    private final AgentNode agent;

    RulesRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/rules",
                context -> Answers.json(context, agent.rules().state()));
        Answers.read(routes, "/v1/access", this::access);
        Answers.read(
                routes,
                "/v1/lookup/{name}",
                context -> Answers.json(context, new Lookup(agent).of(context.pathParam("name"))));
        Answers.read(
                routes,
                "/v1/enforcement",
                context -> Answers.json(
                        context,
                        EnforcementJson.of(agent.controlPlane().snapshot().view())));
        Answers.read(
                routes,
                "/v1/enforcement/all",
                context -> Answers.json(
                        context,
                        EnforcementJson.ofAll(agent.controlPlane().snapshot().view())));
        routes.post("/v1/rules/check", context -> {
            RulesRequestJson request = request(context);
            boolean listsFaults = Routes.flag(context, "faults");
            Answers.json(context, RequestException.checked("text", () -> check(request, listsFaults)));
        });
    }

    Decision apply(DecisionRequest asked) {
        RulesRequestJson request = checked(asked.body(RulesRequestJson.class));
        RulesEdit edit =
                RequestException.checked("text", () -> request.edit(RulesHistoryRoutes.versions(agent, request.own())));
        if (!edit.needsSigning()) {
            return decision(List.of(), request, List.of());
        }
        boolean ifNobodyGains = Boolean.TRUE.equals(request.ifNobodyGains());
        Instant now = Instant.ofEpochSecond(agent.routing().epochSeconds());
        edit.require(request.ifVersion(), ifNobodyGains, now);
        return decision(
                List.of(edit.toSign(request.ifVersion() != null || ifNobodyGains)), request, edit.breaches(now));
    }

    /** Makes the trial rules permanent by signing them again. The expectations were checked when the trial began. */
    Decision keep(DecisionRequest asked) {
        asked.body(EmptyBodyJson.class);
        Snapshot snapshot = agent.controlPlane().snapshot();
        Rulebook rulebook = agent.rules().rulebook(snapshot);
        NodeId usual = Versions.author(snapshot, false);
        AuthorRules trial = Stream.of(snapshot.self(), usual)
                .flatMap(author -> rulebook.of(author).stream())
                .filter(ruleSet -> ruleSet.signer().equals(snapshot.self()))
                .filter(ruleSet -> ruleSet.signed() != null && ruleSet.signed().isTrial())
                .reduce((older, newer) -> newer)
                .orElseThrow(
                        () -> new ControlPlaneException(
                                "no rules of this machine are on trial now; a trial that is over leaves nothing: apply them again"));
        if (rulebook.of(trial.author()).stream().anyMatch(other -> !other.equals(trial))) {
            throw new ControlPlaneException(
                    "other rules have been signed beside this trial, and keeping it would undo that: merge both with 'weft rules edit --trial 5m'");
        }
        String text = SignedText.write(Remarks.strip(trial.file()), snapshot.view());
        return Decision.of(
                        new TrustChange.SignRules(
                                text,
                                0,
                                !trial.author().equals(usual),
                                snapshot.view().rules()),
                        view -> agent.rules().state())
                .despiteExpectations();
    }

    private Decision decision(List<TrustChange> changes, RulesRequestJson request, List<Expectations.Breach> breaches) {
        return new Decision(changes, signed -> agent.rules().state())
                .ofRules(() -> agent.rules().check(request), breaches);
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

    private static RulesRequestJson checked(RulesRequestJson request) {
        if (request.text() == null) {
            throw Problem.ofField("text", "the text of the rules is missing; an empty one lifts those of this machine");
        }
        Long trial = request.trialSeconds();
        if (trial != null && trial < 1) {
            throw Problem.ofField("trialSeconds", "a trial takes at least a second");
        }
        return request;
    }

    private void access(Context context) throws IOException {
        String from = needed(context, "from");
        String to = needed(context, "to");
        String port = context.queryParam("port");
        if (port != null && (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT)) {
            throw Problem.ofField("port", "'" + port + "' is not a port: use a number from 1 to " + MAX_PORT);
        }
        int number = port == null ? 0 : Integer.parseInt(port);
        Protocol protocol = protocol(context.queryParam("protocol"));
        Answers.json(
                context, RequestException.checked("from", () -> agent.rules().explain(from, to, number, protocol)));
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
