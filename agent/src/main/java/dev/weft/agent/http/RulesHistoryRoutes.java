package dev.weft.agent.http;

import dev.weft.agent.decision.Origins;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.rules.RulesDiffJson;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.agent.rules.RulesLogJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.ledger.plan.RequestException;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import org.jspecify.annotations.Nullable;

/** Shows the versions of the rules, and prepares the texts for an edit, a merge or an undo. Signs nothing. */
record RulesHistoryRoutes(AgentNode agent) {
    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/rules/draft", context -> draft(context));
        Answers.readJson(
                routes,
                "/v1/rules/log",
                context -> RulesLogJson.of(versions(context), new Origins(agent.ledger())::deviceOf));
        Answers.readJson(
                routes,
                "/v1/rules/diff",
                context -> RulesDiffJson.of(versions(context), context.queryParam("from"), context.queryParam("to")));
        routes.post("/v1/rules/merge", context -> {
            RulesRequestJson request = RulesRoutes.request(context);
            Versions versions = versions(agent, request.own());
            Answers.json(
                    context,
                    RulesDraftJson.merging(
                            versions,
                            RequestException.checked("text", () -> request.edit(versions))
                                    .merged()));
        });
    }

    private RulesDraftJson draft(Context context) {
        Versions versions = versions(context);
        String restore = context.queryParam("restore");
        String adopt = context.queryParam("adopt");
        if (restore == null) {
            return RulesDraftJson.of(versions, adopt == null ? versions.present() : versions.adopting(adopt));
        }
        return RulesDraftJson.restoring(
                versions, restore.equals("previous") ? versions.previous() : versions.require(restore));
    }

    private Versions versions(Context context) {
        return versions(agent, Routes.flag(context, "own"));
    }

    static Versions versions(AgentNode agent, @Nullable Boolean own) {
        return agent.rules().versions(agent.controlPlane(), agent.snapshot(), own);
    }
}
