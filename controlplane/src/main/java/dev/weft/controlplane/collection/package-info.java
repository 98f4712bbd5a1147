/** Collections with a maximum size. */
@NullMarked
package dev.weft.controlplane.collection;

import org.jspecify.annotations.NullMarked;
