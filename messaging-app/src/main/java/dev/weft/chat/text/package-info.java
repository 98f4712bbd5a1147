/** Parses the markup in message texts, and sanitizes them for terminals. */
@NullMarked
package dev.weft.chat.text;

import org.jspecify.annotations.NullMarked;
