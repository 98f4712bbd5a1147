/** Queries about the ledger's history: why a member is in its state, past views, pages of entries, and invites. */
@NullMarked
package dev.weft.controlplane.ledger.inquiry;

import org.jspecify.annotations.NullMarked;
