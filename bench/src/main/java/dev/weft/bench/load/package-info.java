/**
 * The load of the chat's and the resolver's bench, and the latter's server. They run inside a node, on the JDK alone.
 */
@NullMarked
package dev.weft.bench.load;

import org.jspecify.annotations.NullMarked;
