/** Shared by all parts of a node's protocol: the time of the current step, its outbox, settings and limits. */
@NullMarked
package dev.weft.controlplane.nodeplane.step;

import org.jspecify.annotations.NullMarked;
