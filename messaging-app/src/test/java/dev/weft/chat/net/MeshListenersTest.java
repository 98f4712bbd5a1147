package dev.weft.chat.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeshListenersTest {
    @Test
    void failureToAcceptPausesAndIsShownUntilAConnectionIsTaken() throws IOException {
        ServerSocketChannel broken = ServerSocketChannel.open();
        broken.close();
        try (Selector selector = Selector.open()) {
            MeshListeners listeners = new MeshListeners(selector, 0);
            listeners.addresses(List.of(InetAddress.getLoopbackAddress()), 0);
            try (ServerSocketChannel server =
                    (ServerSocketChannel) selector.keys().iterator().next().channel()) {
                SocketChannel.open(server.getLocalAddress()).close();

                assertThat(listeners.accept(broken, 0)).isNull();
                assertThat(selector.selectNow())
                        .as("the waiting connection wakes nobody")
                        .isZero();
                listeners.tick(MeshListeners.RETRY_MILLIS);
                assertThat(selector.select(10_000)).isOne();
                assertThat(listeners.problem()).startsWith("cannot accept connections");

                listeners.accept(server, MeshListeners.RETRY_MILLIS).close();
                assertThat(listeners.problem()).isEmpty();
            }
        }
    }
}
