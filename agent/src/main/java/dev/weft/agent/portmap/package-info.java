/** Asks a home router to forward this machine's UDP ports, by PCP, NAT-PMP or UPnP. */
@NullMarked
package dev.weft.agent.portmap;

import org.jspecify.annotations.NullMarked;
