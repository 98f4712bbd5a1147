package dev.weft.agent.access.virtual;

import dev.weft.agent.endpoint.Search;
import dev.weft.agent.endpoint.SuccessorSource;
import dev.weft.agent.path.PathReport;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.nodeplane.MemberCaller;
import dev.weft.controlplane.nodeplane.SteppedPlane;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives an agent's {@link SuccessorSource} one turn, with a DNS in which every name stands for the server. */
final class ServerName implements MemberCaller {
    static final String HOST = "cloud.example.org";

    private final SteppedPlane plane;
    private final CompletableFuture<List<Endpoint>> called = new CompletableFuture<>();
    private List<NamedEndpoint> due = List.of();

    ServerName(SteppedPlane plane) {
        this.plane = plane;
    }

    /** The lookup has a thread of its own, which must not touch the plane. */
    void search(InetAddress server) {
        try (SuccessorSource source = new SuccessorSource(this, host -> new InetAddress[] {server})) {
            source.hints(Search.of(snapshot(), List.of(), PathReport.NONE));
            if (!due.isEmpty()) {
                plane.callAt(called.orTimeout(1, TimeUnit.MINUTES).join());
            }
        }
    }

    @Override
    public Snapshot snapshot() {
        return plane.snapshot();
    }

    @Override
    public CompletableFuture<List<NamedEndpoint>> takeDueNames() {
        due = plane.takeDueNames().join();
        return CompletableFuture.completedFuture(due);
    }

    @Override
    public void callAt(List<Endpoint> endpoints) {
        called.complete(endpoints);
    }

    @Override
    public void call(NodeId member, List<Endpoint> candidates) {
        plane.call(member, candidates);
    }

    @Override
    public CompletableFuture<List<Endpoint>> takeSources(NodeId member) {
        return plane.takeSources(member);
    }
}
