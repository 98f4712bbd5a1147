/** Decides how each tunnel finds its path, without clock, socket or thread. {@code PathCore} is the way in. */
@NullMarked
package dev.weft.agent.path;

import org.jspecify.annotations.NullMarked;
