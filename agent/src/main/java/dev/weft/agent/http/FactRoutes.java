package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.RequestException;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Registers the routes of an owners' fact below {@code /v1}, each change together with its preview.
 *
 * @param show the answer to reading the fact, and to changing it
 */
record FactRoutes(AgentNode agent, RoutesConfig routes, Function<View, Object> show) {
    /** @param notes for the preview */
    record Decision(TrustChange change, List<String> notes) {}

    interface Reader {
        Decision read(Context context) throws IOException;
    }

    FactRoutes get(String path) {
        Answers.read(
                routes,
                "/v1" + path,
                context -> Answers.json(
                        context, show.apply(agent.controlPlane().snapshot().view())));
        return this;
    }

    FactRoutes post(String path, Reader reader) {
        routes.post("/v1" + path, context -> sign(context, reader.read(context).change()));
        routes.post(DryRun.PATH + path, context -> {
            Decision decision = reader.read(context);
            Answers.json(context, DryRun.of(agent, List.of(decision.change()), decision.notes()));
        });
        return this;
    }

    void delete(String path, Function<Context, TrustChange> removal) {
        routes.delete("/v1" + path, context -> sign(context, removal.apply(context)));
        routes.delete(
                DryRun.PATH + path,
                context -> Answers.json(context, DryRun.of(agent, List.of(removal.apply(context)))));
    }

    private void sign(Context context, TrustChange change) throws IOException {
        Answers.json(
                context,
                show.apply(Routes.await(agent.controlPlane().governance().sign(change))));
    }

    /** A list in a request; empty if it was left out. */
    static List<String> texts(String field, @Nullable List<@Nullable String> given) {
        return given == null
                ? List.of()
                : given.stream()
                        .map(text -> RequestException.required(field, text))
                        .toList();
    }
}
