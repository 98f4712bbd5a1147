package dev.weft.agent.tcp;

import java.net.Socket;
import java.util.Comparator;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/**
 * Java prefers AES, but uses the processor's instructions for it only with the optimising compiler, which the agent
 * does without. ChaCha20 is then over three times as fast.
 */
final class CipherSuites {
    private CipherSuites() {}

    /** Reorders the suites of a TLS socket before its handshake. All stay enabled, for proxies that know only AES. */
    static Socket fastestFirst(Socket tls) {
        SSLSocket socket = (SSLSocket) tls;
        socket.setEnabledCipherSuites(Stream.of(socket.getEnabledCipherSuites())
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toArray(String[]::new));
        return socket;
    }
}
