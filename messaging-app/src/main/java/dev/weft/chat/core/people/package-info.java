/** Maps machines to the people who use them, based on claims that the machines sign. */
@NullMarked
package dev.weft.chat.core.people;

import org.jspecify.annotations.NullMarked;
