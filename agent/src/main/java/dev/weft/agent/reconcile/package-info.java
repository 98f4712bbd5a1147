/** The loop that keeps the WireGuard interface in line with the membership. */
@NullMarked
package dev.weft.agent.reconcile;

import org.jspecify.annotations.NullMarked;
