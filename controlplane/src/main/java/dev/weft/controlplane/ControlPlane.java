package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The agent's source of membership information. The agent depends on no other part of a control plane.
 *
 * <p>Thread safety: all methods may be called from any thread. Listeners run on the control plane's own thread, one at
 * a time and in order; a listener must hand its work to another thread and return immediately.
 */
public interface ControlPlane extends AutoCloseable {

    /** Returns this node's current snapshot. Never blocks. */
    Snapshot snapshot();

    /**
     * Calls the listener for every later change, beginning with the current snapshot (and no events).
     *
     * @return a handle for closing the subscription
     */
    Subscription subscribe(Listener listener);

    /**
     * Announces this node's facts if they differ from its last announcement.
     *
     * @return completes with the snapshot that includes them, once they are stored durably
     */
    CompletableFuture<Snapshot> announce(LocalFacts facts);

    /**
     * Records the data plane's observations of other members. This node reports to each member the address at which it
     * is seen, and looks for relays to the members it cannot reach. Returns immediately.
     */
    void see(DataPath path);

    /** Returns the results of the in-tunnel probes by member. Never blocks. */
    Map<NodeId, TunnelProbe> tunnelProbes();

    /**
     * Returns each member's latest report on how it reaches the others. Each call also queries the members that have
     * not been queried for a few seconds, so a later call returns more. Without calls, no member is queried.
     */
    CompletableFuture<Map<NodeId, TunnelReport>> surveyTunnels();

    /**
     * Names the source of this node's own report for {@link #surveyTunnels}. It has no effect before the start.
     *
     * @param verdicts is called on a thread of its own, and only when somebody asks
     */
    void reportTunnels(Supplier<TunnelReport> verdicts);

    /**
     * Names the source from which this node answers the owners' questions about its guests. It has no effect before the
     * start.
     *
     * @param contacts by the guest's key; it must not block
     */
    void reportGuests(Supplier<Map<PublicKey32, GuestContact>> contacts);

    /**
     * Asks the other gateways about their guests, and waits up to a second for their answers.
     *
     * @return by the guest's key; empty unless this node is an owner
     */
    CompletableFuture<Map<PublicKey32, GuestContact>> surveyGuests();

    /**
     * Returns the members whose agent responds only inside the tunnel even though the tunnel is direct, which means
     * that a firewall blocks the control plane's port. Never blocks.
     */
    Set<NodeId> closedPorts();

    /** Returns the members whose name another has too, in the order in which they took it. Never blocks. */
    List<NodeId> namesakes();

    /**
     * Issues an invite.
     *
     * @return the token's text, a secret; fails with {@link ControlPlaneException} when this node is not an admin
     */
    CompletableFuture<String> invite(InviteRequest request);

    /**
     * Withdraws an invite, so that no more nodes can join with it. Nodes that have already joined remain members.
     *
     * @param name the invite's {@link dev.weft.controlplane.identity.Invite#name}, or a prefix of it
     * @return how many have joined with it; fails with {@link ControlPlaneException} when this node may not withdraw it
     */
    CompletableFuture<Integer> withdrawInvite(String name);

    /**
     * Revokes a node. All members stop talking to it, its entries after the cut are void, and nodes that joined with an
     * invite it issued after the cut are excluded too. Whatever it has revoked or withdrawn stays so, and its open
     * invites are withdrawn.
     *
     * @param node the node to revoke
     * @param cut the number of its last valid entry, at least 1; if empty, the last entry known locally
     * @return completes with the snapshot that shows the revocation, once it is stored durably; fails with
     *     {@link ControlPlaneException} if this node may not revoke {@code node}
     */
    CompletableFuture<Snapshot> revoke(NodeId node, OptionalLong cut);

    /**
     * Revokes a node, and restores some of what it has revoked or withdrawn after the cut.
     *
     * @param members those of the {@link #readmissions} that may return
     * @param invites the names of those invites of the {@link #readmissions} that may reopen
     */
    CompletableFuture<Snapshot> revoke(NodeId node, OptionalLong cut, Set<NodeId> members, Set<String> invites);

    /** Returns what a revocation with this cut could restore. Signs nothing. */
    CompletableFuture<Readmissions> readmissions(NodeId node, OptionalLong cut);

    /**
     * Signs access rules, replacing those that this node signed earlier.
     *
     * @param text see {@link SignedRules#text}
     * @param trialMillis see {@link SignedRules#trialMillis}
     * @return completes with the snapshot that includes them, once they are stored durably
     */
    CompletableFuture<Snapshot> signRules(String text, long trialMillis);

    /** Returns the decisions of owners and of the recovery key. */
    Governance governance();

    /**
     * Leaves the network permanently by storing and spreading a {@code Left} entry.
     *
     * @return completes once the entry has been stored and sent to some peers, if there are any
     */
    CompletableFuture<Snapshot> leave();

    /**
     * Copies this node's ledger for inspection elsewhere.
     *
     * @return fails with {@link ControlPlaneException} when this control plane keeps no ledger
     */
    CompletableFuture<LedgerCopy> ledger();

    /** Returns counters and sizes for display and metrics. Never blocks. */
    ControlPlaneStatus status();

    /**
     * Stops without leaving, so other members see this node as failed until it returns. Blocks until the store is
     * closed.
     */
    @Override
    void close();

    /** Receives every change of the view. */
    @FunctionalInterface
    interface Listener {
        /**
         * Handles a change.
         *
         * @param snapshot the view after the change
         * @param events the changes since the previous snapshot, in order; empty if only details changed
         */
        void changed(Snapshot snapshot, List<MembershipEvent> events);
    }

    /** An active subscription. */
    @FunctionalInterface
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
