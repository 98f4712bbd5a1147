/**
 * The protocol between a machine and its coordinator: small sealed datagrams every second, and JSON over HTTPS for rare
 * or large messages.
 */
@NullMarked
package dev.weft.controlplane.coordinator.protocol;

import org.jspecify.annotations.NullMarked;
