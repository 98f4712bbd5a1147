/** Stand-ins for a process and its threads, on a clock that a test moves. */
@NullMarked
package dev.weft.controlplane.virtual;

import org.jspecify.annotations.NullMarked;
