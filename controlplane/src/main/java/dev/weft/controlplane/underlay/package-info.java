/** How a node resolves names and opens sockets beneath the mesh. */
@NullMarked
package dev.weft.controlplane.underlay;

import org.jspecify.annotations.NullMarked;
