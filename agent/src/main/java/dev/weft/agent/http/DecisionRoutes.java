package dev.weft.agent.http;

import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import dev.weft.agent.decision.Decision;
import dev.weft.agent.decision.Decisions;
import dev.weft.agent.decision.Digest;
import dev.weft.agent.decision.DomainControl;
import dev.weft.agent.decision.InviteDecisions;
import dev.weft.agent.decision.NameControl;
import dev.weft.agent.decision.OwnerDecisions;
import dev.weft.agent.decision.Removals;
import dev.weft.agent.decision.RendezvousSwitch;
import dev.weft.agent.decision.RulesDecisions;
import dev.weft.agent.decision.ShareControl;
import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.NamesJson;
import dev.weft.agent.decision.json.RecoveryKeyRequestJson;
import dev.weft.agent.decision.json.RecoveryRequestJson;
import dev.weft.agent.decision.json.RemovalJson;
import dev.weft.agent.decision.json.RendezvousJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.RoleRequestJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.decision.json.ShareJson;
import dev.weft.agent.decision.json.TagsRequestJson;
import dev.weft.agent.decision.json.TakeBackJson;
import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.agent.http.console.Console;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.json.LeaveJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.NameException;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The table of all decisions. Each is signed at its path below {@code /v1}, and shown at the same path below
 * {@code /v1/previews}. A parameter would not do for that, since a misspelt one would be ignored, and the decision
 * signed.
 */
record DecisionRoutes(
        AgentNode agent, Decisions decisions, Console console, SlowClients slowClients, RoutesConfig routes) {
    /** The parameters of a request to sign, and the fields of the problems that concern them. */
    private static final String OVERRIDE = "override";

    private static final String DIGEST = "digest";

    /** An answer after which the agent ends. */
    private record Last(Object answer) {}

    void register() {
        InviteDecisions invites = new InviteDecisions(agent);
        Removals removals = new Removals(agent);
        OwnerDecisions owners = new OwnerDecisions(agent);
        RoutingRoutes routing = new RoutingRoutes(agent);
        DomainControl domains = new DomainControl(agent);
        add(POST, "/invites", asked -> invites.issue(checked(asked, asked.body(InviteRequestJson.class))));
        add(DELETE, "/invites/{name}", asked -> invites.withdraw(asked.name()));
        add(POST, "/revocations", asked -> removals.revoke(asked.body(RevocationRequestJson.class)));
        add(POST, "/removals", asked -> removals.remove(asked.body(RemovalJson.Request.class)));
        add(POST, "/take-backs", asked -> removals.takeBack(asked.body(TakeBackJson.Request.class)));
        add(POST, "/leave", asked -> {
            asked.body(EmptyBodyJson.class);
            return leave(Routes.flag(asked.context(), "confirm"));
        });
        add(POST, "/roles", asked -> owners.setRole(asked.body(RoleRequestJson.class)));
        add(POST, "/recovery", asked -> owners.recover(asked.body(RecoveryRequestJson.class)));
        add(POST, "/recovery/key", asked -> owners.setRecoveryKey(asked.body(RecoveryKeyRequestJson.class)));
        add(POST, "/members/{idOrName}/accept-fork", asked -> owners.acceptFork(asked.name(), view -> status()));
        add(
                PUT,
                "/members/{idOrName}/tags",
                asked -> new RulesDecisions(agent)
                        .setTags(asked.name(), asked.body(TagsRequestJson.class), new TagRoutes(agent)::list));
        add(
                POST,
                "/rules",
                asked -> new RulesDecisions(agent).apply(RulesRoutes.checked(asked.body(RulesRequestJson.class))));
        add(POST, "/rules/keep", asked -> {
            asked.body(EmptyBodyJson.class);
            return new RulesDecisions(agent).keep();
        });
        add(POST, "/routes", asked -> routing.routes().offer(asked.body(RoutesJson.Request.class)));
        add(POST, "/routes/approve", asked -> routing.routes().approve(asked.body(RoutesJson.Request.class)));
        add(POST, "/routes/remove", asked -> routing.routes().remove(asked.body(RoutesJson.Request.class)));
        add(POST, "/guests", asked -> routing.guests().add(asked.body(GuestsJson.Request.class), asked.second()));
        add(
                POST,
                "/guests/{name}",
                asked -> routing.guests().set(asked.name(), asked.body(GuestsJson.Change.class), asked.second()));
        add(
                POST,
                "/guests/{name}/renew",
                asked -> routing.guests()
                        .renew(
                                asked.name(),
                                asked.body(GuestsJson.Request.class),
                                asked.second(),
                                console.originOf(asked.context())));
        add(DELETE, "/guests/{name}", asked -> routing.guests().remove(asked.name(), asked.second()));
        ShareControl shares = new ShareControl(routing.guests());
        add(POST, "/shares", asked -> shares.begin(asked.body(ShareJson.Request.class), asked.second()));
        add(
                DELETE,
                "/shares/{name}",
                asked -> shares.end(asked.name(), asked.context().queryParam("target"), asked.second()));
        add(POST, "/names", asked -> new NameControl(agent).add(asked.body(NamesJson.Request.class)));
        add(DELETE, "/names/{name}", asked -> new NameControl(agent).remove(asked.name()));
        add(
                POST,
                "/domain",
                asked -> domains.setDomain(asked.body(DomainJson.Request.class).domain()));
        add(DELETE, "/domain", asked -> domains.removeDomain());
        add(POST, "/dns", asked -> domains.addServers(asked.body(DnsJson.Request.class)));
        // The domain is a parameter, because clients drop the segment "." from a path.
        add(DELETE, "/dns", asked -> domains.removeServers(asked.context().queryParam("domain")));
        add(POST, "/rendezvous", asked -> new RendezvousSwitch(agent).on(asked.body(RendezvousJson.Request.class)));
        add(DELETE, "/rendezvous", asked -> new RendezvousSwitch(agent).off());

        routes.exception(
                ExpectationGuard.OverridableException.class, (e, context) -> Routes.refuse(context, 409, e, OVERRIDE));
        routes.exception(Decisions.OutdatedException.class, (e, context) -> Routes.refuse(context, 409, e, DIGEST));
    }

    private static InviteRequestJson checked(DecisionRequest asked, InviteRequestJson request) {
        if (request.phrase() != null && !AccessCheck.isOnSocket(asked.context())) {
            throw new Problem(403, "the recovery phrase is not accepted from a browser: use 'weft recover'");
        }
        return request;
    }

    /** @param confirms whether the answer says which members know of it */
    private Decision leave(boolean confirms) {
        return new Removals(agent)
                .leave(view -> new Last(
                        confirms
                                ? new LeaveJson(
                                        status(),
                                        EnforcementJson.ofLeave(
                                                view,
                                                agent.controlPlane()
                                                        .governance()
                                                        .awareOfLeave()))
                                : status()));
    }

    private StatusJson status() {
        return Views.status(agent, agent.snapshot());
    }

    private void add(HandlerType method, String path, Function<DecisionRequest, Decision> reader) {
        routes.addHttpHandler(
                method,
                "/v1/previews" + path,
                context -> answerLater(
                        context,
                        () -> decisions.preview(second -> read(reader, context, second), console.originOf(context))));
        routes.addHttpHandler(method, "/v1" + path, context -> {
            String digest = context.queryParam(DIGEST);
            Decisions.Terms terms = new Decisions.Terms(
                    digest == null ? null : Digest.parse(digest),
                    Routes.flag(context, OVERRIDE),
                    console.originOf(context));
            answerLater(context, () -> decisions.sign(second -> read(reader, context, second), terms));
        });
    }

    /** It waits on a thread of its own. On one of the server's few, it would keep other requests from being read. */
    private void answerLater(Context context, Supplier<Object> work) {
        slowClients.suspendLimit(context.req());
        context.future(() -> {
            context.req().getAsyncContext().setTimeout(0);
            return CompletableFuture.supplyAsync(work, Surroundings.current().threads("decision"))
                    .whenComplete((answer, failure) -> slowClients.resumeLimit(context.req()))
                    .thenAccept(answer -> answer(context, answer));
        });
    }

    private void answer(Context context, Object answer) {
        try {
            if (answer instanceof Last last) {
                agent.down();
                Routes.stop(agent, context, last.answer());
            } else {
                Answers.json(context, answer);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Decision read(Function<DecisionRequest, Decision> reader, Context context, long second) {
        try {
            return reader.apply(new DecisionRequest(context, second));
        } catch (RequestException | NameException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new Problem(400, String.valueOf(e.getMessage()));
        }
    }
}
