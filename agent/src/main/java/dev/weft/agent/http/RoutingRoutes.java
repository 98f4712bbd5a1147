package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.GuestsJson;
import dev.weft.agent.http.json.RoutesJson;
import dev.weft.agent.http.routing.GuestControl;
import dev.weft.agent.http.routing.RouteControl;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.rules.GuestSetup;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.TrustChange;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Routes, exits and guests. */
final class RoutingRoutes {
    private final AgentNode agent;

    RoutingRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/routes", context -> Answers.json(context, routes().list()));
        decide(routes, "/routes", request -> routes().offer(request));
        decide(routes, "/routes/approve", request -> routes().approve(request));
        decide(routes, "/routes/remove", request -> routes().remove(request));
        post(
                routes,
                "/v1/routes/decline",
                RoutesJson.Choice.class,
                (context, request) -> routes().decline(request.range()));
        post(
                routes,
                "/v1/routes/prefer",
                RoutesJson.Choice.class,
                (context, request) -> routes().prefer(request.range()));
        post(
                routes,
                "/v1/routes/reset",
                RoutesJson.Choice.class,
                (context, request) -> routes().reset(request.range()));
        post(routes, "/v1/exit", RoutesJson.Request.class, (context, request) -> routes().useExit(request.node()));
        Answers.read(routes, "/v1/gateways", context -> Answers.json(context, guests().gateways()));
        Answers.read(routes, "/v1/guests", context -> Answers.json(context, guests().list()));
        post(
                routes,
                "/v1/guests",
                GuestsJson.Request.class,
                (context, request) -> configure(context, guests().adding(request), request));
        post(
                routes,
                "/v1/guests/{name}",
                GuestsJson.Change.class,
                (context, change) -> guests().set(
                                name(context), new Guard(agent, context).pass(guests().toSet(name(context), change))));
        post(
                routes,
                "/v1/guests/{name}/renew",
                GuestsJson.Request.class,
                (context, request) -> configure(context, guests().renewing(name(context), request), request));
        routes.delete("/v1/guests/{name}", context -> answer(context, () -> guests().remove(name(context))));
        preview(
                routes,
                "/guests",
                GuestsJson.Request.class,
                (context, request) -> guests().adding(request).changes());
        preview(
                routes,
                "/guests/{name}",
                GuestsJson.Change.class,
                (context, change) -> guests().toSet(name(context), change));
        preview(
                routes,
                "/guests/{name}/renew",
                GuestsJson.Request.class,
                (context, request) -> guests().renewing(name(context), request).changes());
        routes.delete(
                DryRun.PATH + "/guests/{name}",
                context -> answer(context, () -> DryRun.of(agent, guests().toRemove(name(context)))));
    }

    private GuestsJson.Added configure(Context context, GuestSetup setup, GuestsJson.Request request) {
        new Guard(agent, context).pass(setup.changes());
        return guests().configure(setup, request);
    }

    private static String name(Context context) {
        return context.pathParam("name");
    }

    private RouteControl routes() {
        return new RouteControl(agent.controlPlane(), agent.routing());
    }

    private GuestControl guests() {
        return new GuestControl(agent.controlPlane(), agent.routing(), agent.rules());
    }

    private void decide(RoutesConfig routes, String path, Function<RoutesJson.Request, List<TrustChange>> decision) {
        post(
                routes,
                "/v1" + path,
                RoutesJson.Request.class,
                (context, request) -> routes().sign(new Guard(agent, context).pass(decision.apply(request))));
        post(routes, DryRun.PATH + path, RoutesJson.Request.class, (context, request) -> {
            List<TrustChange> changes = decision.apply(request);
            return DryRun.of(agent, changes, routes().bypassesAfter(changes));
        });
    }

    private <T> void preview(
            RoutesConfig routes, String path, Class<T> body, BiFunction<Context, T, List<TrustChange>> decision) {
        post(
                routes,
                DryRun.PATH + path,
                body,
                (context, request) -> DryRun.of(agent, decision.apply(context, request)));
    }

    private static <T> void post(
            RoutesConfig routes, String path, Class<T> body, BiFunction<Context, T, Object> action) {
        routes.post(path, context -> {
            T request = RequestBody.read(context, body, AgentServer.MAX_BODY_BYTES);
            answer(context, () -> action.apply(context, request));
        });
    }

    private static void answer(Context context, Supplier<Object> action) throws IOException {
        try {
            Answers.json(context, action.get());
        } catch (IllegalArgumentException e) {
            throw new Problem(400, String.valueOf(e.getMessage()));
        } catch (ControlPlaneException | MachineException e) {
            throw new Problem(409, String.valueOf(e.getMessage()));
        }
    }
}
