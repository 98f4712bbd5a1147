/** Delivers packets to peers: chooses their addresses and the entries to piggyback. */
@NullMarked
package dev.weft.controlplane.nodeplane.delivery;

import org.jspecify.annotations.NullMarked;
