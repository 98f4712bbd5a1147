package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RemovalJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.Clock;
import dev.weft.agent.rules.Disagreements;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Revokes a member, or removes several members and guests, and reports what else goes as a result. */
final class RevocationRoutes {
    private final AgentNode agent;
    private final Clock clock;

    RevocationRoutes(AgentNode agent, Clock clock) {
        this.agent = agent;
        this.clock = clock;
    }

    void register(RoutesConfig routes) {
        routes.post("/v1/revocations", this::revoke);
        routes.post("/v1/removals", this::remove);
        routes.post(DryRun.PATH + "/removals", this::preview);
    }

    private void preview(Context context) throws IOException {
        RemovalPlan removal = removal(context);
        List<String> notes = new ArrayList<>(removal.notes());
        List<NodeId> gone = removal.members().stream().map(Member::id).toList();
        Disagreements.note(agent.controlPlane().snapshot().view(), member -> !gone.contains(member.id()))
                .ifPresent(notes::add);
        Answers.json(context, DryRun.of(agent, removal.changes(), notes));
    }

    private void remove(Context context) throws IOException {
        RemovalPlan removal = removal(context);
        Governance governance = agent.controlPlane().governance();
        // If any part would be refused, none is signed.
        Routes.await(governance.preview(removal.changes()));
        removal.changes().forEach(change -> Routes.await(governance.sign(change)));
        agent.routing().catchUp();
        Answers.json(context, RemovalJson.of(removal));
    }

    private RemovalPlan removal(Context context) throws IOException {
        RemovalJson.Request request = RequestBody.read(context, RemovalJson.Request.class, AgentServer.MAX_BODY_BYTES);
        LedgerCopy ledger = Routes.await(agent.controlPlane().ledger());
        Snapshot snapshot = agent.controlPlane().snapshot();
        RemovalPlan removal = RemovalPlan.of(
                Objects.requireNonNullElse(request.names(), List.of()),
                snapshot.self(),
                ledger,
                agent.rules().rulebook(snapshot),
                Instant.ofEpochSecond(agent.routing().epochSeconds()));
        Optional.ofNullable(request.shown()).ifPresent(removal::requireWithin);
        return removal;
    }

    private void revoke(Context context) throws IOException {
        ControlPlane plane = agent.controlPlane();
        Revoking order = new TrustRequests(plane)
                .revocation(RequestBody.read(context, RevocationRequestJson.class, AgentServer.MAX_BODY_BYTES));
        View before = plane.snapshot().view();
        View after = Routes.await(plane.governance().revoke(order.change()));
        Answers.json(context, json(order, before, after, Routes.await(plane.ledger())));
    }

    private RevocationJson json(Revoking order, View before, View after, LedgerCopy ledger) {
        Member target = order.target();
        Revocation revocation = Revocation.of(ledger, target.id())
                .orElseThrow(() -> new Problem(
                        409, target.name() + " is out because whoever invited it was revoked: nothing was changed"));
        return new RevocationJson(
                target.id().toString(),
                target.name(),
                revocation.entry().toString(),
                revocation.time().toString(),
                revocation.cut(),
                Aftermath.alsoOut(before, after).stream().map(NamedNodeJson::of).toList(),
                Aftermath.openInvites(target.id(), ledger, Instant.ofEpochSecond(clock.epochSeconds())),
                ReadmissionsJson.of(order.keptOut()),
                ReadmissionsJson.of(order.change().restored()));
    }
}
