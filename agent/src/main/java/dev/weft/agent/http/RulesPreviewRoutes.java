package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.edit.RulesEdit;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Shows what signing or keeping rules would change. Unlike a check, it also fails wherever signing would. */
final class RulesPreviewRoutes {
    private final AgentNode agent;

    RulesPreviewRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        routes.post(DryRun.PATH + "/rules", context -> {
            RulesRequestJson request = RequestBody.read(context, RulesRequestJson.class, AgentServer.MAX_BODY_BYTES);
            Answers.json(context, RequestException.checked("text", () -> preview(request)));
        });
        routes.post(DryRun.PATH + "/rules/keep", context -> {
            RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
            Answers.json(context, RequestException.checked("text", () -> preview(trial())));
        });
    }

    /** The request that signs this machine's trial rules for good. */
    private RulesRequestJson trial() {
        String self = agent.controlPlane().snapshot().self().toString();
        return agent.rules().state().rules().stream()
                .filter(signed -> signed.id().equals(self) && signed.trialSecondsLeft() > 0)
                .reduce((older, newer) -> newer)
                .map(signed -> new RulesRequestJson(signed.text(), null, null, !signed.self(), null, null, null))
                .orElseThrow(() -> new Problem(409, "no rules of this machine are on trial now"));
    }

    private PreviewJson preview(RulesRequestJson request) {
        String text = request.text();
        Long trialSeconds = request.trialSeconds();
        if (text == null) {
            throw Problem.ofField("text", "the text of the rules is missing");
        } else if (trialSeconds != null && trialSeconds < 1) {
            throw Problem.ofField("trialSeconds", "a trial takes at least a second");
        }
        RulesCheckJson check = agent.rules().check(request);
        RulesEdit edit = request.edit(RulesHistoryRoutes.versions(agent, request.own()));
        if (edit.needsSigning()) {
            edit.require(
                    request.ifVersion(),
                    Boolean.TRUE.equals(request.ifNobodyGains()),
                    Instant.ofEpochSecond(agent.routing().epochSeconds()));
        }
        List<String> notes = new ArrayList<>(check.warnings());
        notes.addAll(check.notes());
        check.open().forEach(member -> notes.add(member + " stays open, as its agent is older"));
        check.cut().forEach(connection -> notes.add("an open connection would end: " + connection));
        return DryRun.of(agent, List.of(edit.toSign(false)), notes);
    }
}
