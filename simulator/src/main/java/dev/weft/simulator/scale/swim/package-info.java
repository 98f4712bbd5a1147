/** A model of SWIM and memberlist, as the baseline of the comparison. */
@NullMarked
package dev.weft.simulator.scale.swim;

import org.jspecify.annotations.NullMarked;
