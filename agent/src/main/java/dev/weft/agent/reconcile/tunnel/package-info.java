/** Determines whether a tunnel works, from handshakes, silence and the underlying paths. */
@NullMarked
package dev.weft.agent.reconcile.tunnel;

import org.jspecify.annotations.NullMarked;
