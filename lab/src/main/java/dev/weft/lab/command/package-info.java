/** The {@code weft lab} command, one class per verb. */
@NullMarked
package dev.weft.lab.command;

import org.jspecify.annotations.NullMarked;
