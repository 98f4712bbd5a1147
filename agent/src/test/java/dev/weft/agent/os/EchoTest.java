package dev.weft.agent.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

/** The kernel accepts the requests of both families. */
class EchoTest {
    @Test
    void everyLoopbackAddressAnswers() throws SocketException {
        assertThat(NetworkInterface.getByName("lo").inetAddresses().filter(InetAddress::isLoopbackAddress))
                .isNotEmpty()
                .allMatch(address -> Echo.roundTrip(address).isPresent());
    }
}
