package dev.weft.agent.http;

import dev.weft.agent.config.ConfigException;
import dev.weft.agent.decision.Decisions;
import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.agent.http.console.Console;
import dev.weft.agent.http.event.EventRoutes;
import dev.weft.agent.http.json.EmptyBodyJson;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps paths to handlers. */
final class Routes {
    private static final Logger LOG = LoggerFactory.getLogger(Routes.class);

    private final AgentNode agent;
    private final EventRoutes events;
    private final OperationsRoutes operations;
    private final Console console;
    private final Decisions decisions;
    private final SlowClients slowClients;

    Routes(
            AgentNode agent,
            EventRoutes events,
            OperationsRoutes operations,
            Console console,
            Decisions decisions,
            SlowClients slowClients) {
        this.slowClients = slowClients;
        this.decisions = decisions;
        this.console = console;
        this.agent = agent;
        this.events = events;
        this.operations = operations;
    }

    void register(RoutesConfig routes) {

        Answers.read(routes, "/v1/status", context -> Answers.json(context, Views.status(agent, snapshot())));
        Answers.read(routes, "/v1/members", this::members);
        Answers.read(routes, "/v1/members/{idOrName}", this::member);
        Answers.read(
                routes,
                "/v1/tunnels",
                context -> Answers.json(
                        context,
                        TunnelReportsJson.of(
                                Statements.await(agent.controlPlane().surveyTunnels()))));
        new TextRoutes(agent).register(routes);
        new LedgerRoutes(agent).register(routes);
        Answers.read(routes, "/v1/plan", context -> Answers.json(context, agent.plan()));
        new PlaneRoutes(agent).register(routes);
        new RulesRoutes(agent).register(routes);

        new RulesHistoryRoutes(agent).register(routes);
        new RoutingRoutes(agent).register(routes);
        events.register(routes);
        new ServiceRoutes(agent).register(routes);
        new LocateRoutes(agent).register(routes);
        new NameRoutes(agent).register(routes);
        new DomainRoutes(agent).register(routes);
        new InviteRoutes(agent).register(routes);

        new OwnerRoutes(agent).register(routes);
        new TagRoutes(agent).register(routes);
        new CallerRoutes(agent).register(routes);
        new RendezvousRoutes(agent).register(routes);
        new AlertRoutes(agent).register(routes);
        new LossRoutes(agent).register(routes);
        new DecisionRoutes(agent, decisions, console, slowClients, routes).register();
        routes.post("/v1/rotate-key", this::rotateKey);

        routes.post("/v1/down", this::down);
        Answers.read(
                routes,
                "/v1/settings",
                context -> Answers.json(context, agent.settings().state()));
        routes.post("/v1/restart", this::restart);
        operations.register(routes);

        ProblemAnswers.register(routes);

        routes.exception(
                RequestException.class,
                (e, context) ->
                        ProblemAnswers.answer(context, ProblemJson.of(400, String.valueOf(e.getMessage()), e.field())));
        routes.exception(
                NameException.class,
                (e, context) -> ProblemAnswers.answer(
                        context, ProblemJson.of(e.isAmbiguous() ? 409 : 404, String.valueOf(e.getMessage()))));
        routes.exception(
                ControlPlaneException.class,
                (e, context) ->
                        ProblemAnswers.answer(context, ProblemJson.of(409, String.valueOf(e.getMessage()), e.field())));
        routes.exception(
                MachineException.class,
                (e, context) -> ProblemAnswers.answer(context, ProblemJson.of(500, String.valueOf(e.getMessage()))));
        routes.exception(
                KeyFileException.class,
                (e, context) -> ProblemAnswers.answer(context, ProblemJson.of(500, String.valueOf(e.getMessage()))));
        routes.exception(Exception.class, Routes::unexpected);
    }

    private Snapshot snapshot() {
        return agent.controlPlane().snapshot();
    }

    private void members(Context context) throws IOException {
        MembersJson members = Views.members(agent);
        Answers.json(context, AccessCheck.isWithoutRight(context) ? PresenceJson.Members.of(members) : members);
    }

    private void member(Context context) throws IOException {
        Snapshot snapshot = snapshot();
        Answers.json(context, Views.member(Views.find(snapshot, context.pathParam("idOrName")), agent.links(snapshot)));
    }

    private void rotateKey(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
        Answers.json(context, agent.rotateKey());
    }

    private void down(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
        boolean unusedLeft = EphemeralLeave.run(agent);
        StatusJson last = Views.status(agent, snapshot());
        agent.down();
        stop(agent, context, last);
    }

    private void restart(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
        if (snapshot().standing() == Snapshot.Standing.LEFT) {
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
