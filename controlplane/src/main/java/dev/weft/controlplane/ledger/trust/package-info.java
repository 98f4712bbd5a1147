/**
 * Decides which nodes count, and up to which entry, by following admissions, revocations and withdrawals down the tree
 * from the founder.
 */
@NullMarked
package dev.weft.controlplane.ledger.trust;

import org.jspecify.annotations.NullMarked;
