/** The chat's persistent data, and the interfaces that a store implements. */
@NullMarked
package dev.weft.chat.store;

import org.jspecify.annotations.NullMarked;
