package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.identity.NetworkId;

/**
 * The details that machines need about a coordinator, besides its address.
 *
 * @param network the network it serves
 * @param key {@code sha256//…}
 */
public record CoordinatorIdentity(NetworkId network, String key) {}
