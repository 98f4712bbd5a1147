/** The interface's actual and desired states, and the steps between them. */
@NullMarked
package dev.weft.agent.reconcile.plan;

import org.jspecify.annotations.NullMarked;
