package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.ssl.SSLSocketFactory;

/**
 * Makes {@code HttpsURLConnection} use the underlay's sockets. It asks for an unconnected socket, connects it, and has
 * TLS laid over it. The other ways to get a socket would bypass the underlay, and are refused.
 */
final class UnderlayTls extends SSLSocketFactory {
    private final Underlay underlay;
    private final SSLSocketFactory tls;

    UnderlayTls(Underlay underlay, SSLSocketFactory tls) {
        this.underlay = underlay;
        this.tls = tls;
    }

    @Override
    public Socket createSocket() throws IOException {
        return underlay.tcpSocket();
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        return tls.createSocket(connected, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw refusal();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        throw refusal();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw refusal();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        throw refusal();
    }

    private static SocketException refusal() {
        return new SocketException("the connection ended before TLS began");
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.getSupportedCipherSuites();
    }
}
