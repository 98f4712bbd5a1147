/** The scenarios of {@code ./run demo}, with every step checked. */
@NullMarked
package dev.weft.lab.demo;

import org.jspecify.annotations.NullMarked;
