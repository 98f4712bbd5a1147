/**
 * A model of what lies between agents, in virtual time: WireGuard, hosts, routers and the internet. The agents in it
 * have the real control plane's core, reconciler and path core.
 */
@NullMarked
package dev.weft.agent.path.simulated;

import org.jspecify.annotations.NullMarked;
