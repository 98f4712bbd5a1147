/** The coordinator's logic, without clock, socket, file or thread. */
@NullMarked
package dev.weft.controlplane.coordinator.service.core;

import org.jspecify.annotations.NullMarked;
