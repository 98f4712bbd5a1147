/** Simulated nodes that synchronise their ledgers. */
@NullMarked
package dev.weft.simulator.sync;

import org.jspecify.annotations.NullMarked;
