package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.GuestsJson;
import dev.weft.agent.http.json.RoutesJson;
import dev.weft.agent.http.routing.GuestControl;
import dev.weft.agent.http.routing.RouteControl;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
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
        routes.post("/v1/routes", context -> decide(context, routes()::offer));
        routes.post("/v1/routes/approve", context -> decide(context, routes()::approve));
        routes.post("/v1/routes/remove", context -> decide(context, routes()::remove));
        routes.post("/v1/exit", context -> decide(context, request -> routes().useExit(request.node())));
        Answers.read(routes, "/v1/guests", context -> Answers.json(context, guests().list()));
        routes.post("/v1/guests", context -> {
            GuestsJson.Request request =
                    RequestBody.read(context, GuestsJson.Request.class, AgentServer.MAX_BODY_BYTES);
            answer(context, () -> guests().add(request));
        });
        routes.post("/v1/guests/{name}", context -> {
            GuestsJson.Change change = RequestBody.read(context, GuestsJson.Change.class, AgentServer.MAX_BODY_BYTES);
            answer(context, () -> guests().set(context.pathParam("name"), change));
        });
        routes.post("/v1/guests/{name}/renew", context -> {
            GuestsJson.Request request =
                    RequestBody.read(context, GuestsJson.Request.class, AgentServer.MAX_BODY_BYTES);
            answer(context, () -> guests().renew(context.pathParam("name"), request));
        });
        routes.delete(
                "/v1/guests/{name}", context -> answer(context, () -> guests().remove(context.pathParam("name"))));
    }

    private RouteControl routes() {
        return new RouteControl(agent.controlPlane(), agent.routing());
    }

    private GuestControl guests() {
        return new GuestControl(agent.controlPlane(), agent.routing());
    }

    private static void decide(Context context, Function<RoutesJson.Request, RoutesJson> decision) throws IOException {
        RoutesJson.Request request = RequestBody.read(context, RoutesJson.Request.class, AgentServer.MAX_BODY_BYTES);
        answer(context, () -> decision.apply(request));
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
