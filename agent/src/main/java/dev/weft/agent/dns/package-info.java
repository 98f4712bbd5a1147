/**
 * The resolver for {@code .weft}; {@code NameService}, which keeps everything about names up to date; and
 * {@code Uplink}, through which the agent looks up and reaches what must not depend on an exit.
 */
@NullMarked
package dev.weft.agent.dns;

import org.jspecify.annotations.NullMarked;
