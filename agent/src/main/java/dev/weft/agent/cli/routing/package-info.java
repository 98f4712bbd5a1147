/** The commands for routes, exits and guests. */
@NullMarked
package dev.weft.agent.cli.routing;

import org.jspecify.annotations.NullMarked;
