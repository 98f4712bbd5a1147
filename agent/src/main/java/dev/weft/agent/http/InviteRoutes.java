package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.InviteJson;
import dev.weft.agent.http.json.InviteRequestJson;
import dev.weft.agent.http.json.InvitesJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.WithdrawalJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.ledger.plan.InvitePlan;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.Tags;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Issues, lists and withdraws invites. */
final class InviteRoutes {
    private final AgentNode agent;
    private final Clock clock;

    InviteRoutes(AgentNode agent, Clock clock) {
        this.agent = agent;
        this.clock = clock;
    }

    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/invites", this::list);
        routes.post("/v1/invites", this::issue);
        routes.delete("/v1/invites/{name}", this::withdraw);
    }

    private void list(Context context) throws IOException {
        LedgerCopy ledger = Routes.await(agent.controlPlane().ledger());
        Answers.json(
                context,
                new InvitesJson(invites(ledger).stream()
                        .map(item -> InvitesJson.ItemJson.of(item, ledger))
                        .toList()));
    }

    private List<Invites.Item> invites(LedgerCopy ledger) {
        return Invites.of(ledger, Instant.ofEpochSecond(clock.epochSeconds()));
    }

    private void issue(Context context) throws IOException {
        InviteRequestJson body = RequestBody.read(context, InviteRequestJson.class, AgentServer.MAX_BODY_BYTES);
        InvitePlan plan = plan(body, agent.controlPlane().snapshot().view());
        InviteRequest request = plan.request();
        if (!plan.replaces()) {
            new Guard(agent, context).passInvite(request.terms().tags());
        }
        InviteToken token = withTicket(read(Routes.await(invite(plan, body))));
        Answers.json(
                context,
                new InviteJson(
                        (orElse(body.coordinator(), true) ? token : token.with(null)).toText(),
                        token.invite().name(),
                        request.validity().toSeconds(),
                        request.uses(),
                        token.invite().admin()));
    }

    private CompletableFuture<String> invite(InvitePlan plan, InviteRequestJson body) {
        ControlPlane plane = agent.controlPlane();
        plan.requireUpgraded(plane.snapshot().view(), body.force());
        Duration validity = plan.request().validity();
        if (plan.replaces()) {
            TrustChange.Revoke revocation =
                    new TrustRequests(plane).replacement(body).change();
            return plane.governance().replace(new TrustChange.Replace(revocation), validity, plan.role());
        }
        return plan.owner() ? plane.governance().invite(validity, plan.role(), null) : plane.invite(plan.request());
    }

    private InviteToken withTicket(InviteToken token) {
        return Rendezvous.in(agent.controlPlane().snapshot().view())
                .flatMap(stated -> agent.rendezvous().map(control -> control.ticket(token.invite(), stated)))
                .map(token::withTicket)
                .orElse(token);
    }

    private static InviteToken read(String token) {
        try {
            return InviteToken.parse(token, new BouncyCastleCrypto());
        } catch (MalformedException e) {
            throw new IllegalStateException("the control plane issued an invalid token", e);
        }
    }

    /** Refuses terms that do not go together; a replacement's preview does so too. */
    static InvitePlan plan(InviteRequestJson body, View view) {
        InvitePlan plan = new InvitePlan(request(body, view), orElse(body.owner(), false), body.replace() != null);
        if (body.replace() == null && (body.cut() != null || body.since() != null || body.restore() != null)) {
            throw Problem.ofField("replace", "cut, since and restore are for the member that is replaced");
        }
        return plan;
    }

    private static InviteRequest request(InviteRequestJson body, View view) {
        Duration validity =
                Duration.ofSeconds(orElse(body.validitySeconds(), InviteRequestJson.DEFAULT_VALIDITY_SECONDS));
        int uses = orElse(body.uses(), 1);
        boolean admin = orElse(body.admin(), false);
        // Validate the fields one at a time, so that the error names the invalid one.
        RequestException.checked("validitySeconds", () -> new InviteRequest(validity, 1, admin));
        RequestException.checked("uses", () -> new InviteRequest(validity, uses, admin));
        List<String> typed = orElse(body.tags(), List.of());
        if (typed.stream().anyMatch(Objects::isNull)) {
            throw Problem.ofField("tags", "a tag cannot be null");
        }
        JoinTerms tagged = RequestException.checked("tags", () -> new JoinTerms(Tags.parse(typed, view), 0));
        Long seconds = body.ephemeralSeconds();
        // In the terms, 0 means permanent, which no caller who sets this field intends.
        return RequestException.checked(
                "ephemeralSeconds",
                () -> new InviteRequest(
                        validity,
                        uses,
                        admin,
                        seconds == null ? tagged : new JoinTerms(tagged.tags(), Math.max(1, seconds))));
    }

    private static <T> T orElse(@Nullable T value, T otherwise) {
        return value == null ? otherwise : value;
    }

    /** The full name of the one invite whose name begins so. */
    static String find(String typed, LedgerCopy ledger, Clock clock) {
        String wanted = typed.toLowerCase(Locale.ROOT);
        List<String> names = Invites.of(ledger, Instant.ofEpochSecond(clock.epochSeconds())).stream()
                .map(item -> item.invite().name())
                .filter(name -> name.startsWith(wanted))
                .distinct()
                .toList();
        if (names.isEmpty()) {
            throw new Problem(404, "no invite is called '" + wanted + "'; 'weft invite list' shows them");
        }
        if (names.size() > 1) {
            throw new Problem(409, "several invites begin with '" + wanted + "': " + String.join(", ", names));
        }
        return names.get(0);
    }

    private void withdraw(Context context) throws IOException {
        String name = find(
                context.pathParam("name"), Routes.await(agent.controlPlane().ledger()), clock);
        Routes.await(agent.controlPlane().withdrawInvite(name));
        LedgerCopy after = Routes.await(agent.controlPlane().ledger());
        Answers.json(context, new WithdrawalJson(name, joined(name, after)));
    }

    private List<NamedNodeJson> joined(String name, LedgerCopy ledger) {
        return invites(ledger).stream()
                .filter(item -> item.invite().name().equals(name))
                .flatMap(item -> item.joined().stream())
                .map(node -> NamedNodeJson.of(node, ledger))
                .toList();
    }
}
