/** The running agent: starts its parts, connects them, and stops them. */
@NullMarked
package dev.weft.agent.daemon;

import org.jspecify.annotations.NullMarked;
