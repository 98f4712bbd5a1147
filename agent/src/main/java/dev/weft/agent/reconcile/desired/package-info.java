/** Derives the state that the kernel should have. Nothing here reads or changes anything. */
@NullMarked
package dev.weft.agent.reconcile.desired;

import org.jspecify.annotations.NullMarked;
