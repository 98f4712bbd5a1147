/** The commands that add machines to a network and remove them. */
@NullMarked
package dev.weft.agent.cli.membership;

import org.jspecify.annotations.NullMarked;
