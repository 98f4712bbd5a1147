/** Scripted situations in simulated meshes, each with its expected outcome. */
@NullMarked
package dev.weft.simulator.scenario;

import org.jspecify.annotations.NullMarked;
