/** Code shared by the chat's commands: selecting a chat and calling its daemon. */
@NullMarked
package dev.weft.chat.cli.command;

import org.jspecify.annotations.NullMarked;
