/** The protocol of one node as a plain object, with no clock, socket, file or random source of its own. */
@NullMarked
package dev.weft.controlplane.nodeplane.core;

import org.jspecify.annotations.NullMarked;
