package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Works out what an owner signs to switch the {@link Rendezvous} on or off. */
public record RendezvousPlan(View view, NodeId self) {
    public static final TrustChange.State<Rendezvous> OFF =
            new TrustChange.State<>(Rendezvous.TOPIC, Rendezvous.KEY, null);

    /**
     * Switches it on, or changes it.
     *
     * @param anchors if empty, the present ones, or else this machine
     * @param bootstrap as typed; if null, the present nodes, or else the public DHT
     */
    public TrustChange.State<Rendezvous> on(List<Member> anchors, @Nullable List<String> bootstrap) {
        anchors.forEach(this::requireFit);
        Optional<Rendezvous> present = Rendezvous.in(view);
        List<BootstrapNode> nodes = bootstrap == null
                ? present.map(Rendezvous::bootstrap).orElse(List.of())
                : RequestException.checked("bootstrap", () -> BootstrapNode.parseAll(bootstrap));
        List<NodeId> ids = anchors.isEmpty()
                ? present.filter(stated -> stated.isAnchoredIn(view))
                        .map(Rendezvous::anchors)
                        .orElse(List.of(self))
                : anchors.stream().map(Member::id).toList();
        return new TrustChange.State<>(
                Rendezvous.TOPIC,
                Rendezvous.KEY,
                RequestException.checked("anchors", () -> new Rendezvous(ids, nodes)));
    }

    private void requireFit(Member anchor) {
        if (!MemberNames.isCurrent(anchor)) {
            throw new ControlPlaneException(
                    anchor.name() + " is no longer a member (" + anchor.status().word() + ")");
        } else if (anchor.terms().isEphemeral()) {
            throw new ControlPlaneException(anchor.name() + " is ephemeral: name a member that stays");
        }
    }

    /** What to know before switching it on. */
    public List<String> notes() {
        return List.of("members will contact the DHT's nodes while an invite is open or a member is missing;"
                + " these see their public addresses, but no names, ids or traffic");
    }
}
