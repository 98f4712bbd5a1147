/** Input parsing and output formatting for the commands. */
@NullMarked
package dev.weft.agent.cli.text;

import org.jspecify.annotations.NullMarked;
