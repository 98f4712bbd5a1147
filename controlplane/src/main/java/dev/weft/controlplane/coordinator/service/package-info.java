/** The coordinator's edge: HTTPS, datagrams, threads and files around the logic in {@code core}. */
@NullMarked
package dev.weft.controlplane.coordinator.service;

import org.jspecify.annotations.NullMarked;
