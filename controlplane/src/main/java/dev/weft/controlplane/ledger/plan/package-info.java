/**
 * Plans: works out which entries a member has to sign for a change, or why it may not. A preview and the change itself
 * use the same plan. Nothing here changes a ledger other than a draft.
 */
@NullMarked
package dev.weft.controlplane.ledger.plan;

import org.jspecify.annotations.NullMarked;
