package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.NamedEndpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What looking for a member at a given address needs of the control plane. */
public interface MemberCaller {
    Snapshot snapshot();

    /** See {@code NodeCore#call}. Returns immediately. */
    void call(NodeId member, List<Endpoint> candidates);

    /** See {@code NodeCore#callAt}. Returns immediately. */
    void callAt(List<Endpoint> endpoints);

    /** See {@code SourceWatch#take}. */
    CompletableFuture<List<Endpoint>> takeSources(NodeId member);

    /** See {@code SuccessorSearch#takeDueNames}. */
    CompletableFuture<List<NamedEndpoint>> takeDueNames();
}
