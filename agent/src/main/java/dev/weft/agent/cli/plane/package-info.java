/** The commands that show or switch the leading control plane, or run a coordinator. */
@NullMarked
package dev.weft.agent.cli.plane;

import org.jspecify.annotations.NullMarked;
