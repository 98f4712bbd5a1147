/** A simulated network that is cheap enough for 10,000 nodes. */
@NullMarked
package dev.weft.simulator.scale.network;

import org.jspecify.annotations.NullMarked;
