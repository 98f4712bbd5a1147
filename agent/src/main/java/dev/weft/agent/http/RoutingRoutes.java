package dev.weft.agent.http;

import dev.weft.agent.decision.GuestControl;
import dev.weft.agent.decision.RouteControl;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.MachineException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import java.util.function.Function;

/** Lists routes, exits and guests, and takes the choices that concern this machine alone. */
record RoutingRoutes(AgentNode agent) {
    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/routes", context -> routes().list());
        Answers.readJson(routes, "/v1/gateways", context -> guests().gateways());
        Answers.readJson(routes, "/v1/guests", context -> guests().list());
        post(routes, "/v1/routes/decline", RoutesJson.Choice.class, choice -> routes().decline(choice.range()));
        post(routes, "/v1/routes/prefer", RoutesJson.Choice.class, choice -> routes().prefer(choice.range()));
        post(routes, "/v1/routes/reset", RoutesJson.Choice.class, choice -> routes().reset(choice.range()));
        post(routes, "/v1/exit", RoutesJson.Request.class, request -> routes().useExits(request));
    }

    RouteControl routes() {
        return new RouteControl(agent.controlPlane(), agent.routing());
    }

    GuestControl guests() {
        return new GuestControl(agent.controlPlane(), agent.routing(), agent.rules());
    }

    private static <T> void post(RoutesConfig routes, String path, Class<T> body, Function<T, Object> action) {
        routes.post(path, context -> {
            try {
                Answers.json(context, action.apply(RequestBody.read(context, body, AgentServer.MAX_BODY_BYTES)));
            } catch (IllegalArgumentException e) {
                throw new Problem(400, String.valueOf(e.getMessage()));
            } catch (MachineException e) {
                throw new Problem(409, String.valueOf(e.getMessage()));
            }
        });
    }
}
