/** The membership service inside another program, without root and without WireGuard. */
@NullMarked
package dev.weft.controlplane.embedded;

import org.jspecify.annotations.NullMarked;
