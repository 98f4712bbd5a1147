package dev.weft.agent.http.view;

import dev.weft.agent.decision.GuestControl;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.json.LookupJson;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.program.http.Problem;
import java.util.List;

/** Describes whatever a name stands for: a member, a guest or a named host. */
public final class Lookup {
    private final AgentNode agent;
    private final Snapshot snapshot;
    private final Ways ways;

    public Lookup(AgentNode agent) {
        this.agent = agent;
        this.snapshot = agent.snapshot();
        this.ways = new Ways(snapshot, agent.routing(), agent.links(snapshot));
    }

    /** @throws Problem if the name is unknown or ambiguous */
    public LookupJson of(String typed) {
        KnownNames names = KnownNames.in(snapshot.view());
        KnownNames.Named named = names.find(names.unaliased(typed), any -> true);
        if (named instanceof KnownNames.Host host) {
            return new LookupJson(
                    LookupJson.HOST,
                    host.name(),
                    null,
                    List.of(),
                    null,
                    NamedNodeJson.of(host.givenBy(), snapshot.view()),
                    host.addresses().stream().map(ways::to).toList());
        } else if (named instanceof KnownNames.GuestName guest) {
            return of(guest);
        }
        NodeId id = ((KnownNames.Node) named).id();
        return new LookupJson(LookupJson.MEMBER, named.name(), id.toString(), tags(id), null, null, List.of());
    }

    private LookupJson of(KnownNames.GuestName guest) {
        return new LookupJson(
                LookupJson.GUEST,
                guest.name(),
                guest.id().toString(),
                tags(guest.id()),
                new GuestControl(agent.controlPlane(), agent.routing(), agent.rules())
                        .guests().stream()
                                .filter(listed -> listed.name().equals(guest.name()))
                                .findFirst()
                                .orElseThrow(
                                        () -> new Problem(404, "the guest " + guest.name() + " has just been removed")),
                NamedNodeJson.of(guest.fact().author(), snapshot.view()),
                guest.fact().value().addresses(snapshot.view()).stream()
                        .map(ways::to)
                        .toList());
    }

    private List<String> tags(NodeId holder) {
        return agent.rules().rulebook(snapshot).tags().getOrDefault(holder, List.of());
    }
}
