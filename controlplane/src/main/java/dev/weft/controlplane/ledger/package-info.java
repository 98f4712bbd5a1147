/** Derives the members from a set of signed entries, with the same result on every node regardless of arrival order. */
@NullMarked
package dev.weft.controlplane.ledger;

import org.jspecify.annotations.NullMarked;
