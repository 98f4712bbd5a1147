/** Logging for the daemons: line formats, and silence until a daemon turns logging on. */
@NullMarked
package dev.weft.program.log;

import org.jspecify.annotations.NullMarked;
