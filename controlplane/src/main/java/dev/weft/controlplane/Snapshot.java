package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Map;

/**
 * One node's knowledge of the network at one moment.
 *
 * @param version the number of view changes on this node since it started; not comparable across nodes
 * @param self this node
 * @param standing this node's own membership state
 * @param view the members of the network. The same ledger gives the same view on every node, except that another
 *     member's verdict is shown as a suspicion until this node has verified it
 * @param reach how this node and the others reach each other; a change to this alone does not increment the version
 * @param accounts see {@link #account}
 */
public record Snapshot(
        long version, NodeId self, Standing standing, View view, Reach reach, Map<NodeId, Account> accounts) {
    public Snapshot {
        accounts = Map.copyOf(accounts);
    }

    /** What this node has seen of the member; where it keeps no account, what the member's record says. */
    public Account account(Member member) {
        Account kept = accounts.get(member.id());
        return kept == null ? Account.of(member, Observation.of(member)) : kept;
    }

    /** This node's own membership state. */
    public enum Standing {
        /** Has an admission, but has not yet received all that the members hold, such as revocations and rules. */
        JOINING("joining"),
        /** Knows the network. */
        MEMBER("member"),
        /** Has left permanently; rejoining requires a new invite. */
        LEFT("left"),
        /** Was revoked; rejoining requires a new invite. */
        REVOKED("revoked");

        private final String word;

        Standing(String word) {
            this.word = word;
        }

        /** The name used in human- and machine-readable output. */
        public String word() {
            return word;
        }
    }
}
