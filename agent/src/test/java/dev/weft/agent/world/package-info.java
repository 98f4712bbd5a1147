/**
 * Real daemons and real commands on modelled machines and networks, in virtual time. Begin at
 * {@link dev.weft.agent.world.World}.
 */
@NullMarked
package dev.weft.agent.world;

import org.jspecify.annotations.NullMarked;
