/** The daemon: its settings, its log and its components. */
@NullMarked
package dev.weft.agent;

import org.jspecify.annotations.NullMarked;
