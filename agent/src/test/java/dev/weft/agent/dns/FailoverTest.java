package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.dns.Handling.Action;
import dev.weft.agent.dns.Handling.Server;
import dev.weft.agent.dns.Handling.Via;
import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.Endpoint;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

class FailoverTest {
    private static final List<Server> SERVERS = List.of(
            new Server(Endpoint.parseAddress("192.0.2.1"), Via.TUNNEL),
            new Server(Endpoint.parseAddress("192.0.2.2"), Via.TUNNEL),
            new Server(Endpoint.parseAddress("192.168.2.3"), Via.NO_ROUTE));

    private final FakeClock clock = new FakeClock();
    private final Failover failover = new Failover(clock);
    private Action otherwise = Action.ASK_SYSTEM;

    /** Each server that is asked, with its time, and then the result. */
    private String ask(String... responses) {
        StringBuilder story = new StringBuilder();
        String result = failover.ask(new Handling(SERVERS, otherwise), (server, waitMillis) -> {
                    int index = SERVERS.indexOf(server);
                    story.append("%d:%d ".formatted(index, waitMillis));
                    if (responses[index].equals("silent")) {
                        throw new SocketTimeoutException();
                    }
                    Message response = new Message(1);
                    response.getHeader().setRcode(Rcode.value(responses[index]));
                    return response.toWire();
                })
                .map(bytes -> Rcode.string(bytes[3]))
                .orElse("none");
        return story + result;
    }

    @ParameterizedTest
    @CsvSource({
        "NXDOMAIN, NOERROR, 0:1500 NXDOMAIN",
        "REFUSED, NOERROR, 0:1500 REFUSED",
        "SERVFAIL, NOERROR, 0:1500 1:1500 NOERROR",
        "SERVFAIL, silent, 0:1500 1:1500 SERVFAIL"
    })
    void blockingAnswerStandsAndIsNoFailure(String first, String second, String expected) {
        assertThat(ask(first, second)).isEqualTo(expected);
        assertThat(ask("NOERROR", "NOERROR")).isEqualTo("0:1500 NOERROR");
    }

    @Test
    void silentServerGoesLastUntilItsNextChance() {
        for (int round = 0; round < 2; round++) {
            assertThat(ask("silent", "NOERROR")).isEqualTo("0:1500 1:1500 NOERROR");
            assertThat(ask("silent", "NOERROR")).isEqualTo("1:1500 NOERROR");
            clock.nowMillis += Failover.RETRY_MILLIS;
        }
    }

    @Test
    void silentServersAreStillAskedBeforeFallingBack() {
        assertThat(ask("silent", "silent")).isEqualTo("0:1500 1:1500 none");
        assertThat(ask("silent", "silent")).isEqualTo("0:400 1:400 none");
        assertThat(ask("NXDOMAIN", "silent")).isEqualTo("0:400 NXDOMAIN");
        assertThat(ask("NOERROR", "silent")).isEqualTo("0:1500 NOERROR");
        otherwise = Action.FAIL;
        assertThat(ask("silent", "silent")).isEqualTo("0:1500 1:1500 none");
    }
}
