/** Input parsing and output formatting for the chat's commands. */
@NullMarked
package dev.weft.chat.cli.text;

import org.jspecify.annotations.NullMarked;
