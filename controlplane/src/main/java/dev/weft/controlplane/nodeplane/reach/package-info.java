/** How members reach each other: observed addresses, firewall detection, relays and tunnel probes. */
@NullMarked
package dev.weft.controlplane.nodeplane.reach;

import org.jspecify.annotations.NullMarked;
