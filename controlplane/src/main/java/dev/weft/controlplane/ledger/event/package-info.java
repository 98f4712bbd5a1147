/** The events that entries contain: their encoding, their descriptions and their times. */
@NullMarked
package dev.weft.controlplane.ledger.event;

import org.jspecify.annotations.NullMarked;
