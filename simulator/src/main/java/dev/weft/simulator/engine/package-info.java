/** The parts that the simulators share: virtual time, a lossy network, disks and traces. */
@NullMarked
package dev.weft.simulator.engine;

import org.jspecify.annotations.NullMarked;
