/** What the UDP ports of nodes and of the coordinator have in common. */
@NullMarked
package dev.weft.controlplane.udp;

import org.jspecify.annotations.NullMarked;
