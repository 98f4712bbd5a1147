/** Benches of large, starved and distant meshes of whole agents, beside Serf on the same kind of hosts. */
@NullMarked
package dev.weft.bench.fleet;

import org.jspecify.annotations.NullMarked;
