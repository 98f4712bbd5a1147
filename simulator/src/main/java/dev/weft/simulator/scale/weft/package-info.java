/** Weft's real failure detector on a compact model of its ledger and gossip. */
@NullMarked
package dev.weft.simulator.scale.weft;

import org.jspecify.annotations.NullMarked;
