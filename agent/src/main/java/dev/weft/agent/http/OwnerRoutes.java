package dev.weft.agent.http;

import dev.weft.agent.decision.Decision;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.Times;
import dev.weft.agent.http.json.RecoveryJson;
import dev.weft.agent.http.json.RecoveryKeyRequestJson;
import dev.weft.agent.http.json.RecoveryRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.json.RolesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.plan.OldMembers;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Shows and sets roles, and recovers the network. */
record OwnerRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/roles",
                context -> Answers.json(context, RolesJson.of(snapshot().view())));
    }

    private Snapshot snapshot() {
        return agent.controlPlane().snapshot();
    }

    Decision setRole(RoleRequestJson request) {
        Member target = Views.find(snapshot(), RequestException.required("node", request.node()));
        String word = RequestException.required("role", request.role());
        Role role = Role.of(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> Problem.ofField("role", "'" + word + "' is not a role: use owner, admin or member"));
        OldMembers.requireNone(snapshot().view(), null, request.force());
        return Decision.of(new TrustChange.SetRole(target.id(), role), RolesJson::of)
                .despiteExpectations();
    }

    Decision setRecoveryKey(RecoveryKeyRequestJson request) {
        String text = RequestException.required("key", request.key());
        return Decision.of(
                new TrustChange.SetRecoveryKey(RequestException.checked("key", () -> PublicKey32.parse(text))),
                RolesJson::of);
    }

    /** With {@code dryRun}, it signs nothing, and answers as if it had. */
    Decision recover(RecoveryRequestJson request) {
        if (!Boolean.TRUE.equals(request.dryRun())) {
            return recovery(request);
        }
        View after = Statements.await(agent.controlPlane().governance().preview(List.of(change(request))))
                .after()
                .view();
        OldMembers.requireNone(after, snapshot().self(), request.force());
        return new Decision(List.of(), signed -> RecoveryJson.of(signed.before(), after));
    }

    /** Who has to follow a recovery is known only from its outcome. */
    Decision recovery(RecoveryRequestJson request) {
        return new Decision(List.of(change(request)), signed -> RecoveryJson.of(signed.before(), signed.after()))
                .requiring(after -> OldMembers.requireNone(after, snapshot().self(), request.force()))
                .despiteExpectations();
    }

    private TrustChange change(RecoveryRequestJson request) {
        RecoveryPhrase phrase = RequestException.checked(
                "phrase", () -> RecoveryPhrase.parse(Objects.requireNonNullElse(request.phrase(), "")));
        List<String> names = Objects.requireNonNullElse(request.revoke(), List.of());
        String since = request.since();
        Revoking.checkLosses(names.size(), request.cut() != null, since != null);
        Instant time = since == null ? null : Times.parse("since", since);
        return new TrustChange.Recover(
                phrase,
                names.stream()
                        .map(name -> Views.find(snapshot(), RequestException.required("revoke", name))
                                .id())
                        .distinct()
                        .map(machine -> new Governance.Loss(machine, request.cut(), time))
                        .toList());
    }
}
