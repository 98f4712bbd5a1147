/** A real browser for tests, which can also run inside a network namespace. */
@NullMarked
package dev.weft.chat.browser;

import org.jspecify.annotations.NullMarked;
