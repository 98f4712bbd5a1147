package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.nodeplane.step.CoreConfig;
import java.net.InetSocketAddress;

/**
 * The settings of a node plane.
 *
 * @param listen the UDP address and port of the control plane; the wildcard address listens on IPv4 and IPv6
 * @param core the protocol settings
 */
public record NodePlaneConfig(InetSocketAddress listen, CoreConfig core) {
    /** The default UDP port of the control plane. */
    public static final int DEFAULT_PORT = 51821;

    public static NodePlaneConfig of(InetSocketAddress listen) {
        return new NodePlaneConfig(listen, CoreConfig.DEFAULT);
    }
}
