package dev.weft.controlplane.planes;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.NodePlane;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Base class of the control planes that lead a passive node. The node's ledger defines the members, their keys and
 * their addresses; the plane brings entries, and decides which members are alive. Closing the plane leaves the node
 * running for the next one.
 */
abstract class LedPlane {
    final NodePlane node;

    LedPlane(NodePlane node) {
        this.node = node;
    }

    /**
     * What this plane says of another member that has neither left nor been revoked.
     *
     * @param member as recorded in the ledger
     */
    abstract Observation judge(Member member, Observation byLedger);

    abstract Freshness freshness();

    /** Whether its source is known to have further entries. */
    boolean isCatchingUp() {
        return false;
    }

    /**
     * Starts following the plane's source, once the node is running. The plane can work without its source, because the
     * ledger keeps the entries received earlier.
     *
     * @param judgeAgain is called when this plane's own opinion of a member has changed
     * @return completes when this plane has everything the source has, and the source has everything it needs
     */
    abstract CompletableFuture<Void> begin(Runnable judgeAgain);

    abstract void close();

    /** Like {@link #close}, for when another plane takes over on this machine. */
    void retire() {
        close();
    }

    /** The node's snapshot, with this plane's opinion of each member. */
    final Snapshot judged(Snapshot snapshot) {
        Map<NodeId, Account> accounts = new HashMap<>();
        List<Member> members = new ArrayList<>();
        for (Member member : snapshot.view().members()) {
            Observation state = stateOf(member, snapshot);
            accounts.put(member.id(), Account.of(member, state));
            members.add(member.withStatus(state.status()));
        }
        return new Snapshot(
                snapshot.version(),
                snapshot.self(),
                snapshot.standing(),
                snapshot.view().withMembers(members),
                snapshot.reach(),
                accounts);
    }

    private Observation stateOf(Member member, Snapshot snapshot) {
        if (member.status().isGone()) {
            return Observation.of(member);
        }
        return member.id().equals(snapshot.self())
                ? Observation.of(member.withStatus(MemberStatus.ALIVE))
                : judge(member, snapshot.account(member).now());
    }
}
