/** The walk of a network's life: all faults and commands, drawn from a seed, under the eyes of all judges. */
@NullMarked
package dev.weft.agent.life;

import org.jspecify.annotations.NullMarked;
