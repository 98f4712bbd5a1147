/** Replicates all members' entries to every node: gossip, ledger comparison and pruning. */
@NullMarked
package dev.weft.controlplane.nodeplane.replication;

import org.jspecify.annotations.NullMarked;
