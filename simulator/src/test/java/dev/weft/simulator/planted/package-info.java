/** Plants bugs in the real source to prove that the simulators find them. */
@NullMarked
package dev.weft.simulator.planted;

import org.jspecify.annotations.NullMarked;
