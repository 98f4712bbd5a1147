/** Checks the laws of {@code docs/6-understand/authority.md} on seeded histories, against a reference. */
@NullMarked
package dev.weft.simulator.laws;

import org.jspecify.annotations.NullMarked;
