/** The three control planes behind one contract, and the switch that changes between them at runtime. */
@NullMarked
package dev.weft.controlplane.planes;

import org.jspecify.annotations.NullMarked;
