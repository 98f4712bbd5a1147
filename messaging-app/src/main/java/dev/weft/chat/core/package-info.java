/** The chat's protocol: a plain single-threaded object with no clock, socket, file or random source of its own. */
@NullMarked
package dev.weft.chat.core;

import org.jspecify.annotations.NullMarked;
