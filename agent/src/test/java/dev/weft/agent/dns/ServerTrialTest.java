package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.weft.agent.os.ClientSocket;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.time.Clock;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Rcode;

@Timeout(60)
class ServerTrialTest {
    private static final InetAddress ADDRESS = Endpoint.parseAddress("127.0.53.53");

    @Test
    void errorOfTheSystemIsGivenInWords() {
        // The kernel refuses this without sending anything: the address lacks its interface.
        InetSocketAddress unscoped = new InetSocketAddress(Endpoint.parseAddress("fe80::1"), 53);

        assertThatIOException()
                .isThrownBy(() -> ClientSocket.ordinary(unscoped, false))
                .withMessageMatching("\\D+");
    }

    @ParameterizedTest
    @CsvSource({
        "NXDOMAIN, true, true, ANSWERS, ''",
        "NOERROR, true, false, ONLY_UDP, the port is closed",
        "NOERROR, false, true, ONLY_TCP, ''",
        "REFUSED, true, true, REFUSES, ''",
        "SERVFAIL, true, true, FAILS, ''",
        "NOERROR, false, false, SILENT, the port is closed"
    })
    void tellsWhatAServerDoes(String code, boolean hasUdp, boolean hasTcp, ServerTrial.Outcome outcome, String reason)
            throws IOException {
        try (ServerSocket tcp = new ServerSocket(0, 2, ADDRESS);
                DatagramSocket udp = new DatagramSocket(tcp.getLocalPort(), ADDRESS)) {
            Turn turn = new Turn(new Handling.Server(ADDRESS, Handling.Via.ANY_ROUTE), tcp.getLocalPort(), 0, 30_000);
            if (!hasUdp) {
                IOUtils.closeQuietly(udp);
            }
            if (!hasTcp) {
                IOUtils.closeQuietly(tcp);
            }
            CompletableFuture<List<ServerTrial>> trial = CompletableFuture.supplyAsync(
                    () -> ServerTrial.of(DomainName.ROOT, List.of(turn), address -> false, Clock.system()),
                    Thread.ofPlatform().daemon()::start);
            if (hasUdp) {
                DatagramPacket asked = new DatagramPacket(new byte[512], 512);
                udp.receive(asked);
                asked.setData(
                        DnsServerTest.response(Arrays.copyOf(asked.getData(), asked.getLength()), Rcode.value(code)));
                udp.send(asked);
            }
            for (int i = 0; hasTcp && i < (hasUdp ? 1 : 2); i++) {
                try (Socket asked = tcp.accept()) {
                    DataInputStream stream = new DataInputStream(asked.getInputStream());
                    byte[] query = stream.readNBytes(stream.readUnsignedShort());
                    asked.getOutputStream().write(TcpMessage.framed(DnsServerTest.response(query, Rcode.value(code))));
                }
            }

            assertThat(trial.join()).containsExactly(new ServerTrial(ADDRESS, outcome, reason, false));
        }
    }
}
