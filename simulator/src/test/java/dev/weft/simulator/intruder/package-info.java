/** Simulated meshes under attack: forged, replayed and malformed datagrams, and members that lie. */
@NullMarked
package dev.weft.simulator.intruder;

import org.jspecify.annotations.NullMarked;
