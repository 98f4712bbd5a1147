/** A whole mesh on one machine. */
@NullMarked
package dev.weft.lab;

import org.jspecify.annotations.NullMarked;
