/** Simulates whole meshes in virtual time, injects faults, and checks the invariants of membership. */
@NullMarked
package dev.weft.simulator.mesh;

import org.jspecify.annotations.NullMarked;
