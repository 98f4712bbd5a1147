package dev.weft.agent.http;

import dev.weft.agent.decision.Decision;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.RendezvousJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.rendezvous.RendezvousControl;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.ledger.plan.RendezvousPlan;
import dev.weft.controlplane.rules.MemberNames;
import io.javalin.config.RoutesConfig;
import java.util.List;
import java.util.Optional;

/** Shows the rendezvous, and switches it on and off. */
record RendezvousRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/rendezvous",
                context -> Answers.json(
                        context, show(agent.controlPlane().snapshot().view())));
    }

    private RendezvousPlan plan() {
        Snapshot snapshot = agent.controlPlane().snapshot();
        return new RendezvousPlan(snapshot.view(), snapshot.self());
    }

    Decision off() {
        return Decision.of(RendezvousPlan.OFF, this::show);
    }

    Decision on(DecisionRequest asked) {
        RendezvousJson.Request request = asked.body(RendezvousJson.Request.class);
        List<String> anchors = DecisionRequest.texts("anchors", request.anchors());
        TrustChange change = plan().on(
                        anchors.stream()
                                .map(name -> Views.find(agent.controlPlane().snapshot(), name))
                                .toList(),
                        request.bootstrap() == null ? null : DecisionRequest.texts("bootstrap", request.bootstrap()));
        return Decision.of(change, this::show).noting(preview -> plan().notes());
    }

    private RendezvousJson show(View view) {
        Optional<Rendezvous> rendezvous = Rendezvous.in(view);
        return new RendezvousJson(
                rendezvous.isPresent(),
                rendezvous.stream()
                        .flatMap(stated -> stated.anchors().stream())
                        .map(anchor -> NamedNodeJson.of(anchor, view))
                        .toList(),
                rendezvous
                        .map(stated -> BootstrapNode.texts(stated.bootstrap()))
                        .orElse(List.of()),
                rendezvous.isEmpty()
                        && agent.controlPlane().snapshot().standing() == Snapshot.Standing.MEMBER
                        && view.members().stream()
                                .filter(MemberNames::isCurrent)
                                .noneMatch(RendezvousRoutes::isPublic),
                plan().tooOld().orElse(null),
                agent.rendezvous().map(RendezvousControl::searches).orElse(List.of()));
    }

    private static boolean isPublic(Member member) {
        return !member.controlEndpoints().stream().allMatch(Contact::isPrivate)
                || NamedEndpoint.controlIn(member.services()).isPresent()
                || TcpUrl.in(member.services()).isPresent();
    }
}
