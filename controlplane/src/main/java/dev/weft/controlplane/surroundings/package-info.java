/** The one way to the clocks, chance, threads, sockets and disk of the machine, which a test can exchange. */
@NullMarked
package dev.weft.controlplane.surroundings;

import org.jspecify.annotations.NullMarked;
