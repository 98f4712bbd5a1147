/** Measures how quickly an interface gets its peers. */
@NullMarked
package dev.weft.bench.reconcile;

import org.jspecify.annotations.NullMarked;
