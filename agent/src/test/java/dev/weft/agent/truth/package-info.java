/** Causes faults, and holds what the agents say about them against the record of what was done. */
@NullMarked
package dev.weft.agent.truth;

import org.jspecify.annotations.NullMarked;
