/** Whole agents in one process, in virtual time. */
@NullMarked
package dev.weft.agent.truth.virtual;

import org.jspecify.annotations.NullMarked;
