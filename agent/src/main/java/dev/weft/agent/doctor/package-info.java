/**
 * Checks from outside the agent that the machine meets its requirements. Changes nothing and contacts only known
 * members.
 */
@NullMarked
package dev.weft.agent.doctor;

import org.jspecify.annotations.NullMarked;
