package dev.weft.controlplane.underlay;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;

/**
 * The network beneath the mesh, through which a node finds and reaches what its tunnels depend on. An agent supplies
 * one that works even while the machine sends everything else into a tunnel.
 */
public interface Underlay {
    /** The operating system's resolver and ordinary sockets. */
    Underlay SYSTEM = new Underlay() {
        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            return Surroundings.current().resolve(host);
        }

        @Override
        public Socket tcpSocket() {
            return Surroundings.current().tcpSocket();
        }

        @Override
        public DatagramChannel udpChannel() throws IOException {
            return Surroundings.current().sockets().openDatagramChannel();
        }
    };

    /** Looks a name or a literal address up; may block. */
    InetAddress[] resolve(String host) throws UnknownHostException;

    /** Opens a socket that is not connected yet. */
    Socket tcpSocket() throws IOException;

    /** Opens a channel that is not bound yet. */
    DatagramChannel udpChannel() throws IOException;

    /** No name server has answered, so the name's record is not to blame. The message gives the cause and a remedy. */
    final class NoNameServerException extends UnknownHostException {
        private static final long serialVersionUID = 1L;

        public NoNameServerException(String message) {
            super(message);
        }
    }
}
