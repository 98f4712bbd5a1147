/** Measures how machines behind NATs reach each other: which pairs, how soon, and how fast. */
@NullMarked
package dev.weft.bench.reach;

import org.jspecify.annotations.NullMarked;
