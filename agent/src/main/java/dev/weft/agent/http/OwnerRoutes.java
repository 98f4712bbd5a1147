package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.Times;
import dev.weft.agent.http.json.RecoveryJson;
import dev.weft.agent.http.json.RecoveryKeyRequestJson;
import dev.weft.agent.http.json.RecoveryRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.json.RolesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.OwnerNotes;
import dev.weft.agent.http.view.Views;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Shows and sets roles, and recovers the network. */
final class OwnerRoutes {
    private static final int MAX_LOSSES = 100;

    private final AgentNode agent;

    OwnerRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/roles",
                context -> Answers.json(context, RolesJson.of(snapshot().view())));
        routes.post("/v1/roles", this::setRole);
        routes.post("/v1/recovery/key", this::setRecoveryKey);
        routes.post("/v1/recovery", this::recover);
    }

    private Snapshot snapshot() {
        return agent.controlPlane().snapshot();
    }

    private Governance governance() {
        return agent.controlPlane().governance();
    }

    /** Refuses a decision on which some members would disagree with the others. */
    static void requireUpgraded(View view, Predicate<Member> among, @Nullable Boolean force) {
        Optional<String> tooOld = OwnerNotes.tooOld(view, among);
        if (tooOld.isPresent() && !Boolean.TRUE.equals(force)) {
            throw new Problem(
                    409,
                    "these members are too old to follow that, and would disagree about who is a member: "
                            + tooOld.get() + ". Upgrade or revoke them first, or insist with --force");
        }
    }

    private void setRole(Context context) throws IOException {
        RoleRequestJson request = RequestBody.read(context, RoleRequestJson.class, AgentServer.MAX_BODY_BYTES);
        Member target = Views.find(snapshot(), required("node", request.node()));
        String word = required("role", request.role());
        Role role = Role.of(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> Problem.ofField("role", "'" + word + "' is not a role: use owner, admin or member"));
        requireUpgraded(snapshot().view(), member -> true, request.force());
        Answers.json(context, RolesJson.of(Routes.await(governance().setRole(target.id(), role))));
    }

    private void setRecoveryKey(Context context) throws IOException {
        String text = required(
                "key",
                RequestBody.read(context, RecoveryKeyRequestJson.class, AgentServer.MAX_BODY_BYTES)
                        .key());
        PublicKey32 key = Routes.checked("key", () -> PublicKey32.parse(text));
        Answers.json(context, RolesJson.of(Routes.await(governance().setRecoveryKey(key))));
    }

    private void recover(Context context) throws IOException {
        RecoveryRequestJson request = RequestBody.read(context, RecoveryRequestJson.class, AgentServer.MAX_BODY_BYTES);
        String words = Objects.requireNonNullElse(request.phrase(), "");
        RecoveryPhrase phrase = Routes.checked("phrase", () -> RecoveryPhrase.parse(words));
        Snapshot before = snapshot();
        List<Loss> losses = losses(request, before);
        View after = Routes.await(governance().recover(phrase, losses, true));
        requireUpgraded(after, member -> !member.id().equals(before.self()), request.force());
        if (!Boolean.TRUE.equals(request.dryRun())) {
            after = Routes.await(governance().recover(phrase, losses, false));
        }
        Answers.json(context, RecoveryJson.of(before.view(), after));
    }

    private static List<Loss> losses(RecoveryRequestJson request, Snapshot snapshot) {
        List<String> names = Objects.requireNonNullElse(request.revoke(), List.of());
        String since = request.since();
        if (names.size() > MAX_LOSSES) {
            throw Problem.ofField(
                    "revoke", "a recovery revokes at most " + MAX_LOSSES + " machines; its owner can revoke more");
        }
        if (request.cut() != null && (names.size() != 1 || since != null)) {
            throw Problem.ofField("cut", "a cut is for a single machine, and excludes 'since'");
        }
        if (since != null && names.isEmpty()) {
            throw Problem.ofField("revoke", "name the machine that was stolen");
        }
        Instant time = since == null ? null : Times.parse("since", since);
        return names.stream()
                .map(name -> Views.find(snapshot, required("revoke", name)).id())
                .distinct()
                .map(machine -> new Loss(machine, request.cut(), time))
                .toList();
    }

    private static String required(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw Problem.ofField(field, field + " is missing");
        }
        return value;
    }
}
