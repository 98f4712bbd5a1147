/** The {@code onEvent} program: when it runs, as which user, and with what input. */
@NullMarked
package dev.weft.agent.hook;

import org.jspecify.annotations.NullMarked;
