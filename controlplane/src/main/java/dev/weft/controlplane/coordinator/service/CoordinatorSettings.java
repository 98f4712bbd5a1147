package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.identity.NetworkId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A coordinator's settings.
 *
 * @param folder where it keeps its keys and stores; created if missing
 * @param network the network it serves; may be empty after the first start
 * @param listen the address and port for TCP and UDP; port 0 picks a free port
 */
public record CoordinatorSettings(
        Path folder, Optional<NetworkId> network, InetSocketAddress listen, HeartbeatTimes times) {}
