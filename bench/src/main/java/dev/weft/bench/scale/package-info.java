/** Runs the large simulated meshes and prints their figures. */
@NullMarked
package dev.weft.bench.scale;

import org.jspecify.annotations.NullMarked;
