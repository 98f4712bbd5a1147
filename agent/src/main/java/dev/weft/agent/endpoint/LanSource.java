package dev.weft.agent.endpoint;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LocalAddresses;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.delivery.LanAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints with which members answer this machine's beacons. The control plane sends those, because it has the
 * keys, and the port that firewalls leave open.
 */
public final class LanSource implements EndpointSource {
    /** Enough for three calls. If all are lost, the next beacon brings another answer. */
    private static final long KEPT_MILLIS = 2_500;

    private static final Set<String> TUNNEL_KINDS = Set.of("tun", "wireguard");

    private final NodePlane plane;
    private final Supplier<List<Link>> links;
    private final AgentConfig config;
    private final ExpiringCandidates answers = new ExpiringCandidates();
    private boolean mayHaveMoved = true;
    /** Shows a move whose report was lost; null while the control plane has not been told of the last one. */
    private @Nullable List<Endpoint> announced;

    public LanSource(NodePlane plane, Supplier<List<Link>> links, AgentConfig config) {
        this.plane = plane;
        this.links = links;
        this.config = config;
    }

    @Override
    public void start(Runnable changed) {
        answers.onChange(changed);
    }

    @Override
    public void networkChanged() {
        mayHaveMoved = true;
    }

    @Override
    public Hints hints(Search search) {
        Snapshot snapshot = search.snapshot();
        List<Endpoint> own = snapshot.view()
                .member(snapshot.self())
                .map(Member::controlEndpoints)
                .orElse(List.of());
        if (config.searchesLan() && (mayHaveMoved || !own.equals(announced))) {
            mayHaveMoved = false;
            announced = null;
            plane.searchOn(
                    addresses(links.get()),
                    (member, endpoints) ->
                            answers.put(member, new Candidates(endpoints, List.of(), true), KEPT_MILLIS));
            announced = own;
        }
        return search.with(answers.all());
    }

    /** Leaves out containers' networks and other VPNs, and addresses that come and go without a move. */
    private List<LanAddress> addresses(List<Link> all) {
        List<InetAddress> outward = LocalAddresses.find(all, List.of(), config.interfaceName());
        return all.stream()
                .filter(link -> !TUNNEL_KINDS.contains(link.kind())
                        && link.addresses().stream().anyMatch(own -> outward.contains(own.address())))
                .flatMap(link -> link.addresses().stream()
                        .filter(own -> !link.properties().transientAddresses().contains(own))
                        .map(own -> new LanAddress(own, link.index())))
                .toList();
    }
}
