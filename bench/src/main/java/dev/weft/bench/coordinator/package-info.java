/** Measures one coordinator with thousands of machines. */
@NullMarked
package dev.weft.bench.coordinator;

import org.jspecify.annotations.NullMarked;
