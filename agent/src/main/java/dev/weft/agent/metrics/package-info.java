/** Metrics of the agent's own process and disk. */
@NullMarked
package dev.weft.agent.metrics;

import org.jspecify.annotations.NullMarked;
