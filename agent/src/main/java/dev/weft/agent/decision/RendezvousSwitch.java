package dev.weft.agent.decision;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RendezvousJson;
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
import java.util.List;
import java.util.Optional;

/** Shows the rendezvous, and switches it on and off. */
public record RendezvousSwitch(Signer agent) {
    private RendezvousPlan plan() {
        Snapshot snapshot = agent.snapshot();
        return new RendezvousPlan(snapshot.view(), snapshot.self());
    }

    public Decision off() {
        return Decision.of(RendezvousPlan.OFF, this::show);
    }

    public Decision on(RendezvousJson.Request request) {
        List<String> anchors = RequestLists.texts("anchors", request.anchors());
        TrustChange change = plan().on(
                        anchors.stream().map(name -> agent.member(name)).toList(),
                        request.bootstrap() == null ? null : RequestLists.texts("bootstrap", request.bootstrap()));
        return Decision.of(change, this::show).noting(preview -> plan().notes());
    }

    public RendezvousJson show(View view) {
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
                        && agent.snapshot().standing() == Snapshot.Standing.MEMBER
                        && view.members().stream()
                                .filter(MemberNames::isCurrent)
                                .noneMatch(RendezvousSwitch::isPublic),
                null,
                agent.rendezvous().map(RendezvousControl::searches).orElse(List.of()));
    }

    private static boolean isPublic(Member member) {
        return !member.controlEndpoints().stream().allMatch(Contact::isPrivate)
                || NamedEndpoint.controlIn(member.services()).isPresent()
                || TcpUrl.in(member.services()).isPresent();
    }
}
