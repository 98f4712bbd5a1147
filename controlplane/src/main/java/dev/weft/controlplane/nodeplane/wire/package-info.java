/** Datagrams between nodes: their messages, encoding, sealing and rate limits. */
@NullMarked
package dev.weft.controlplane.nodeplane.wire;

import org.jspecify.annotations.NullMarked;
