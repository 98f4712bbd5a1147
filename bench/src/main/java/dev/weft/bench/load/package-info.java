/** The chat bench's load generator, which runs inside a node and needs only the JDK and the chat's HTTP interface. */
@NullMarked
package dev.weft.bench.load;

import org.jspecify.annotations.NullMarked;
