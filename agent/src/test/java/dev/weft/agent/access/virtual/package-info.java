/** Machines with real agents' logic in one process, on a clock that the test moves. */
@NullMarked
package dev.weft.agent.access.virtual;

import org.jspecify.annotations.NullMarked;
