package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;

/** Revokes a member and reports who else is revoked as a result. */
final class RevocationRoutes {
    private final AgentNode agent;
    private final Clock clock;

    RevocationRoutes(AgentNode agent, Clock clock) {
        this.agent = agent;
        this.clock = clock;
    }

    void register(RoutesConfig routes) {
        routes.post("/v1/revocations", this::revoke);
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
