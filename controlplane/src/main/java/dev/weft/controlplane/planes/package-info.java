/**
 * The control planes that can lead a node, and the switch that changes between them at runtime, behind one contract.
 */
@NullMarked
package dev.weft.controlplane.planes;

import org.jspecify.annotations.NullMarked;
