/** Compares membership performance with Serf: real node planes in separate processes, over UDP. */
@NullMarked
package dev.weft.bench.membership;

import org.jspecify.annotations.NullMarked;
