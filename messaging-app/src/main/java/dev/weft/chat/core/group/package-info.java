/** Group messages: which peers have which, and how missing ones are fetched. */
@NullMarked
package dev.weft.chat.core.group;

import org.jspecify.annotations.NullMarked;
