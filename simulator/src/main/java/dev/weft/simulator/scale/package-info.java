/** Compares failure detection in meshes of thousands of nodes: Weft's, plain SWIM's and memberlist's. */
@NullMarked
package dev.weft.simulator.scale;

import org.jspecify.annotations.NullMarked;
