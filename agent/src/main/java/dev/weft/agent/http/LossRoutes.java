package dev.weft.agent.http;

import dev.weft.agent.decision.Decision;
import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.RisksJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fork;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.event.AcceptedForks;
import io.javalin.config.RoutesConfig;
import java.util.List;

/** What an owner asks before a machine is lost, and confirms after it was restored. */
record LossRoutes(AgentNode agent) {
    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/risks", context -> Answers.json(context, risks()));
    }

    private RisksJson risks() {
        return new RisksJson(Risks.of(
                        agent.controlPlane().snapshot(),
                        agent.stateFile(BackupMark.FILE).flatMap(BackupMark::read),
                        Clock.system().epochSeconds())
                .stream()
                .map(FindingJson::of)
                .toList());
    }

    Decision acceptFork(DecisionRequest asked) {
        Snapshot snapshot = agent.controlPlane().snapshot();
        Member member = Views.find(snapshot, asked.name());
        List<Fork> forks = agent.controlPlane().status().forks().stream()
                .filter(fork -> fork.member().equals(member.id()))
                .toList();
        if (forks.isEmpty()) {
            throw new ControlPlaneException("no fork of " + member.name() + " is reported");
        } else if (!AcceptedForks.isIndependent(
                snapshot.self(), member.id(), snapshot.view().owners().bySeniority())) {
            throw new ControlPlaneException(
                    "a machine cannot vouch for itself: run this on an owner other than " + member.name());
        }
        return Decision.of(
                        new TrustChange.State<>(AcceptedForks.TOPIC, member.id().toString(), AcceptedForks.of(forks)),
                        view -> Views.status(agent, agent.controlPlane().snapshot()))
                .noting(preview -> List.of("the members stop reporting the present forks of " + member.name()));
    }
}
