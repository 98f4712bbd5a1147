/** The command that runs the simulators: {@code ./run simulate}. */
@NullMarked
package dev.weft.simulator;

import org.jspecify.annotations.NullMarked;
