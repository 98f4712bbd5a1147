package dev.weft.agent.http;

import dev.weft.agent.decision.Decision;
import dev.weft.agent.decision.Decisions;
import dev.weft.agent.decision.DeviceDecisions;
import dev.weft.agent.decision.Origins;
import dev.weft.agent.http.connection.Times;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.json.LeaveJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RemovalJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TakeBackJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.routing.Statements;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The decisions that put members and guests out, or take back what one of them has decided. */
record Removals(AgentNode agent) {
    private static final int MAX_REVOCATIONS = 1_000;

    /** An answer after which the agent ends. */
    record Last(Object answer) {}

    /** Only a preview takes several. */
    Decision revoke(List<? extends @Nullable RevocationRequestJson> requests) {
        if (requests.size() > MAX_REVOCATIONS || requests.stream().anyMatch(Objects::isNull)) {
            throw Problem.ofField("revocations", "give up to " + MAX_REVOCATIONS + " objects, each with a node");
        }
        List<Revoking> all = requests.stream()
                .map(request -> revoking(Objects.requireNonNull(request)))
                .toList();
        return new Decision(
                        all.stream().<TrustChange>map(Revoking::change).toList(), signed -> json(all.get(0), signed))
                .revoking(all);
    }

    Revoking revoking(RevocationRequestJson request) {
        String node = request.node();
        Long given = request.cut();
        String since = request.since();
        if (node == null || node.isBlank()) {
            throw Problem.ofField("node", "node is missing: the name or the id of whom to revoke");
        }
        Member target = Views.find(agent.controlPlane().snapshot(), node);
        if (given != null && since != null) {
            throw Problem.ofField("since", "cut and since exclude each other");
        }
        OptionalLong cut = since != null
                ? Revoking.cutAt(Times.parse("since", since), target, ledger())
                : given == null ? OptionalLong.empty() : OptionalLong.of(given);
        Readmissions all = Statements.await(agent.controlPlane().readmissions(target.id(), cut));
        return Revoking.of(target, cut, all, Objects.requireNonNullElse(request.restore(), List.of()));
    }

    private RevocationJson json(Revoking order, Decision.Signed signed) {
        Member target = order.target();
        LedgerCopy ledger = ledger();
        Revocation revocation = Revocation.of(ledger, target.id())
                .orElseThrow(() -> new Problem(
                        409, target.name() + " is out because whoever invited it was revoked: nothing was changed"));
        return new RevocationJson(
                target.id().toString(),
                target.name(),
                revocation.entry().toString(),
                revocation.time().toString(),
                revocation.cut(),
                Aftermath.alsoOut(signed.before(), signed.after()).stream()
                        .map(NamedNodeJson::of)
                        .toList(),
                Aftermath.openInvites(target.id(), ledger, now()),
                ReadmissionsJson.of(order.keptOut()),
                ReadmissionsJson.of(order.change().restored()));
    }

    Decision remove(RemovalJson.Request request) {
        Snapshot snapshot = agent.controlPlane().snapshot();
        RemovalPlan all = RemovalPlan.of(
                Objects.requireNonNullElse(request.names(), List.of()),
                snapshot.self(),
                ledger(),
                agent.rules().rulebook(snapshot),
                now());
        RemovalPlan removal = Boolean.TRUE.equals(request.keepInvites()) ? all.keepingInvites() : all;
        Optional.ofNullable(request.shown()).ifPresent(removal::requireWithin);
        return new Decision(removal.changes(), signed -> {
                    agent.routing().catchUp();
                    return RemovalJson.of(removal);
                })
                .noting(preview -> removal.notes())
                .despiteExpectations();
    }

    Decision takeBack(TakeBackJson.Request request, Decisions decisions) {
        Origins origins = decisions.origins();
        Origins.Device device = origins.find(
                RequestException.required("device", request.device()),
                agent.controlPlane().snapshot().view());
        String since = request.since();
        DeviceDecisions.TakeBack back = decisions
                .from(entry -> origins.isFrom(device, entry))
                .since(since == null ? Instant.MIN : Times.parse("since", since))
                .takeBack(RulesHistoryRoutes.versions(agent, false));
        return new Decision(back.changes(), signed -> new TakeBackJson(device.name(), back.notes()))
                .noting(preview -> back.notes());
    }

    Decision leave(DecisionRequest asked) {
        asked.body(EmptyBodyJson.class);
        return leave(Routes.flag(asked.context(), "confirm"));
    }

    /** @param confirms whether the answer says which members know of it */
    Decision leave(boolean confirms) {
        return Decision.of(new TrustChange.Leave(), view -> {
                    StatusJson status = Views.status(agent, agent.controlPlane().snapshot());
                    return new Last(
                            confirms
                                    ? new LeaveJson(
                                            status,
                                            EnforcementJson.ofLeave(
                                                    view,
                                                    agent.controlPlane()
                                                            .governance()
                                                            .awareOfLeave()))
                                    : status);
                })
                .noting(preview ->
                        Aftermath.keyOfLeaver(preview.before()).stream().toList())
                .despiteExpectations();
    }

    private LedgerCopy ledger() {
        return Statements.await(agent.controlPlane().ledger());
    }

    private Instant now() {
        return Instant.ofEpochSecond(agent.routing().epochSeconds());
    }
}
