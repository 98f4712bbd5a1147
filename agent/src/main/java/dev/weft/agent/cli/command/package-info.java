/** Code shared by all commands. */
@NullMarked
package dev.weft.agent.cli.command;

import org.jspecify.annotations.NullMarked;
