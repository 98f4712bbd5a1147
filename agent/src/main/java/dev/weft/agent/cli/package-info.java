/**
 * The {@code weft} command, with one class per verb. The verbs that add or remove machines are in {@code membership}.
 */
@NullMarked
package dev.weft.agent.cli;

import org.jspecify.annotations.NullMarked;
