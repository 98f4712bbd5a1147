/**
 * Judges: decides from a set of entries who is a member, who may decide, and which rules and facts are in force.
 * {@code docs/6-understand/authority.md} has the rules.
 */
@NullMarked
package dev.weft.controlplane.ledger.trust;

import org.jspecify.annotations.NullMarked;
