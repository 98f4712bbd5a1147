/** The terminal's display model, independent of terminal and network. */
@NullMarked
package dev.weft.chat.terminal.model;

import org.jspecify.annotations.NullMarked;
