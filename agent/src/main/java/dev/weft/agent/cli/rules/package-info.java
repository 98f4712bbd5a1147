/** The commands for access rules. */
@NullMarked
package dev.weft.agent.cli.rules;

import org.jspecify.annotations.NullMarked;
