/** The parts that the benches share: options, series of figures, tables and JSON output. */
@NullMarked
package dev.weft.bench;

import org.jspecify.annotations.NullMarked;
