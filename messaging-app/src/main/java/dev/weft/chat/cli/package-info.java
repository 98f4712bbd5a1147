/** The {@code weft-chat} command, with one class per subcommand. */
@NullMarked
package dev.weft.chat.cli;

import org.jspecify.annotations.NullMarked;
