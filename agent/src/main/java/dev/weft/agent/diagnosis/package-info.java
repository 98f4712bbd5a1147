/** Turns facts about the mesh and the agent into the findings that status, doctor, the page and the metrics show. */
@NullMarked
package dev.weft.agent.diagnosis;

import org.jspecify.annotations.NullMarked;
