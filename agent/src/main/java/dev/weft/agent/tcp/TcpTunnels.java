package dev.weft.agent.tcp;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides on the endpoint of the peer to which this machine has, or had, a connection over TCP. */
public final class TcpTunnels {
    private TcpTunnels() {}

    /** Whether {@link #next} decides on this peer. */
    public static boolean concerns(DesiredPeer wanted, PeerState present) {
        return connectionOf(wanted).isPresent() || isOverTcp(present);
    }

    /**
     * The endpoint to write now; empty to leave it. A new connection takes the session over at once. If the session
     * then finds a path over UDP, it stays there.
     *
     * @param before the desired state that was last reached
     */
    public static Optional<Endpoint> next(
            DesiredPeer wanted, PeerState present, @Nullable DesiredInterface before, long nowSeconds) {
        Optional<Endpoint> connection = connectionOf(wanted);
        boolean isNew = !connection.equals(Optional.ofNullable(before)
                .map(desired -> desired.peers().get(wanted.key()))
                .flatMap(TcpTunnels::connectionOf));
        return isNew || isOverTcp(present) || !present.hasSession(nowSeconds)
                ? connection
                        .or(wanted::endpoint)
                        .filter(next -> !present.endpoint().equals(Optional.of(next)))
                : Optional.empty();
    }

    /** The endpoint that leads into the connection to that peer. */
    public static Optional<Endpoint> connectionOf(DesiredPeer wanted) {
        return wanted.endpoints().stream().filter(TcpEndpoints::isOutgoing).findFirst();
    }

    /** Whether packets to the peer go into a connection that this machine made. */
    public static boolean isOverTcp(PeerState peer) {
        return peer.endpoint().filter(TcpEndpoints::isOutgoing).isPresent();
    }
}
