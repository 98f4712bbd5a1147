package dev.weft.agent.http;

import dev.weft.agent.config.ConfigException;
import dev.weft.agent.decision.Decisions;
import dev.weft.agent.decision.NameControl;
import dev.weft.agent.decision.RendezvousSwitch;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.agent.http.console.Console;
import dev.weft.agent.http.event.EventRoutes;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.PresenceJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelReportsJson;
import dev.weft.agent.http.monitoring.OperationsRoutes;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.NameException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.ProblemAnswers;
import dev.weft.program.http.ProblemJson;
import dev.weft.program.http.RequestBody;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps paths to handlers. */
record Routes(
        AgentNode agent,
        EventRoutes events,
        OperationsRoutes operations,
        Console console,
        Decisions decisions,
        SlowClients slowClients) {
    private static final Logger LOG = LoggerFactory.getLogger(Routes.class);

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/status", context -> Views.status(agent, agent.snapshot()));
        Answers.readJson(routes, "/v1/members", this::members);
        Answers.readJson(routes, "/v1/members/{idOrName}", this::member);
        Answers.readJson(
                routes,
                "/v1/tunnels",
                context -> TunnelReportsJson.of(
                        Statements.await(agent.controlPlane().surveyTunnels())));
        new TextRoutes(agent).register(routes);
        new LedgerRoutes(agent).register(routes);
        Answers.readJson(routes, "/v1/plan", context -> agent.plan());
        new PlaneRoutes(agent).register(routes);
        new RulesRoutes(agent).register(routes);

        new RulesHistoryRoutes(agent).register(routes);
        new RoutingRoutes(agent).register(routes);
        events.register(routes);
        new ServiceRoutes(agent).register(routes);
        new LocateRoutes(agent).register(routes);
        Answers.readJson(routes, "/v1/names", context -> NameControl.list(agent.view()));
        new DomainRoutes(agent).register(routes);
        new InviteRoutes(agent).register(routes);

        Answers.readJson(routes, "/v1/roles", context -> RolesJson.of(agent.view()));
        new TagRoutes(agent).register(routes);
        new CallerRoutes(agent).register(routes);
        Answers.readJson(routes, "/v1/rendezvous", context -> new RendezvousSwitch(agent).show(agent.view()));
        new AlertRoutes(agent).register(routes);
        new LossRoutes(agent).register(routes);
        new DecisionRoutes(agent, decisions, console, slowClients, routes).register();
        routes.post("/v1/rotate-key", this::rotateKey);

        routes.post("/v1/down", this::down);
        Answers.readJson(routes, "/v1/settings", context -> agent.settings().state());
        routes.post("/v1/restart", this::restart);
        operations.register(routes);

        ProblemAnswers.register(routes);

        routes.exception(RequestException.class, (e, context) -> refuse(context, 400, e, e.field()));
        routes.exception(NameException.class, (e, context) -> refuse(context, e.isAmbiguous() ? 409 : 404, e, null));
        routes.exception(ControlPlaneException.class, (e, context) -> refuse(context, 409, e, e.field()));
        routes.exception(MachineException.class, (e, context) -> refuse(context, 500, e, null));
        routes.exception(KeyFileException.class, (e, context) -> refuse(context, 500, e, null));
        routes.exception(Exception.class, Routes::unexpected);
    }

    private Object members(Context context) {
        MembersJson members = Views.members(agent);
        return AccessCheck.isWithoutRight(context) ? PresenceJson.Members.of(members) : members;
    }

    private MemberJson member(Context context) {
        Snapshot snapshot = agent.snapshot();
        return Views.member(Views.find(snapshot, context.pathParam("idOrName")), agent.links(snapshot));
    }

    private void rotateKey(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
        Answers.json(context, agent.rotateKey());
    }

    private void down(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
        boolean unusedLeft = EphemeralLeave.run(agent);
        StatusJson last = Views.status(agent, agent.snapshot());
        agent.down();
        stop(agent, context, last);
    }

    private void restart(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
        if (agent.snapshot().standing() == Snapshot.Standing.LEFT) {
            throw new Problem(409, "this machine has left its network, so its agent would not start again");
        }
        try {
            agent.settings().prepareRestart();
        } catch (ConfigException e) {
            throw new Problem(409, String.valueOf(e.getMessage()));
        }
        stop(agent, context, agent.settings().state());
    }

    /** Sends the whole response before asking the agent to stop. */
    static void stop(AgentNode agent, Context context, Object last) throws IOException {
        context.res().setStatus(200);
        context.res().setContentType(Answers.JSON);
        context.res().getOutputStream().write(Json.bytes(last));
        context.res().getOutputStream().close();
        agent.stop();
    }

    /** A parameter of the query that is false unless it is given. */
    static boolean flag(Context context, String name) {
        String text = context.queryParam(name);
        if (text != null && !text.equals("true") && !text.equals("false")) {
            throw Problem.ofField(name, name + " is true or false, not '" + text + "'");
        }
        return Boolean.parseBoolean(text);
    }

    static void refuse(Context context, int status, Exception cause, @Nullable String field) {
        ProblemAnswers.answer(context, ProblemJson.of(status, String.valueOf(cause.getMessage()), field));
    }

    private static void unexpected(Exception e, Context context) {
        // Javalin unwraps a CompletionException.
        if (e instanceof TimeoutException || e.getCause() instanceof TimeoutException) {
            ProblemAnswers.answer(
                    context,
                    ProblemJson.of(
                            504,
                            "the control plane did not answer within " + Statements.ANSWER_WITHIN_MILLIS / 1_000
                                    + " s"));
            return;
        }
        LOG.atError()
                .setCause(e)
                .addKeyValue("method", context.method())
                .addKeyValue("path", context.path())
                .log("request failed");
        ProblemAnswers.answer(context, ProblemJson.of(500, "the agent failed to answer: its log has the details"));
    }
}
