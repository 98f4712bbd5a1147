package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.network.Link;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExitForwarderTest {
    @Test
    void listensOnTheFirstLinksOfAHostWithMany() {
        List<Link> links = IntStream.rangeClosed(1, 100)
                .mapToObj(index -> new Link(
                        index,
                        "eth" + index,
                        true,
                        false,
                        1_500,
                        List.of(IpPrefix.parse("169.254.0.2/16"), IpPrefix.parse("fe80::2/64"))))
                .toList();
        assertThat(ExitForwarder.linkLocalAddresses(links))
                .extracting(InetAddress::getHostAddress)
                .hasSize(ExitForwarder.MAX_LINKS)
                .startsWith("fe80:0:0:0:0:0:0:2%1", "fe80:0:0:0:0:0:0:2%2");
    }
}
