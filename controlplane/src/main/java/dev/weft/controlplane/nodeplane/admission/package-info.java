/** How a node joins the network, announces itself and leaves. */
@NullMarked
package dev.weft.controlplane.nodeplane.admission;

import org.jspecify.annotations.NullMarked;
