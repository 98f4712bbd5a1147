package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.dns.Handling.Action;
import dev.weft.agent.dns.Handling.Server;
import dev.weft.agent.dns.Handling.Via;
import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/** A query's way in virtual time. A story has each message as server, transport and millisecond, and then the end. */
class DnsLookupTest {
    private static final Server A = new Server(Endpoint.parseAddress("192.0.2.1"), Via.TUNNEL);
    private static final Server B = new Server(Endpoint.parseAddress("192.0.2.2"), Via.TUNNEL);
    private static final Server UNROUTED = new Server(Endpoint.parseAddress("192.168.2.3"), Via.NO_ROUTE);
    private static final List<Turn> USUAL = Turn.of(List.of(Endpoint.parseAddress("192.0.2.9")), 53, Via.ANY_ROUTE);

    private final FakeClock clock = new FakeClock();
    private final Failover failover = new Failover(clock);
    private Action otherwise = Action.ASK_SYSTEM;

    /** @param manners of the network's servers; the usual one, U, answers at once */
    private String ask(String... manners) {
        List<Server> servers = manners.length == 1 ? List.of(A, UNROUTED) : List.of(A, B, UNROUTED);
        Lookup lookup = new Lookup(
                new Message(1).toWire(),
                false,
                failover.turns(new Handling(servers, otherwise), 1),
                failover,
                otherwise == Action.FAIL ? null : () -> USUAL);
        StringBuilder story = new StringBuilder();
        long start = clock.nowMillis;
        for (Attempt attempt = lookup.proceed(start); attempt != null; attempt = lookup.proceed(clock.nowMillis)) {
            int index = servers.indexOf(attempt.turn.server());
            play(lookup, attempt, "UAB".charAt(index + 1), index < 0 ? "NOERROR" : manners[index], start, story);
        }
        return story + lookup.response().map(bytes -> Rcode.string(bytes[3])).orElse("none") + "@"
                + (clock.nowMillis - start);
    }

    private void play(Lookup lookup, Attempt attempt, char name, String manner, long start, StringBuilder story) {
        while (true) {
            Attempt.Step step = attempt.next(clock.nowMillis, true);
            boolean byTcp = step == Attempt.Step.OPEN_STREAM;
            if (step == Attempt.Step.GIVE_UP) {
                lookup.gaveUp(attempt);
                return;
            } else if (step == Attempt.Step.WAIT) {
                clock.nowMillis = attempt.dueMillis(true);
                if (manner.equals("busy")) {
                    failover.answered(attempt.turn.server(), false);
                }
                continue;
            }
            story.append("%c%s%d ".formatted(name, byTcp ? "t" : "u", clock.nowMillis - start));
            if (manner.equals("closed") || (manner.equals("noUdp") && !byTcp)) {
                attempt.failed(byTcp, "the port is closed");
            } else if (lookup.received(attempt, response(manner, byTcp, clock.nowMillis > start), byTcp)) {
                return;
            }
        }
    }

    /** One with another id stands for none. */
    private static byte[] response(String manner, boolean byTcp, boolean isLater) {
        boolean answers = switch (manner) {
            case "silent", "busy" -> false;
            case "lossy" -> isLater;
            case "limited", "noUdp" -> byTcp;
            default -> true;
        };
        Message response = new Message(answers ? 1 : 2);
        response.getHeader().setRcode(Rcode.value(manner) < 0 ? Rcode.NXDOMAIN : Rcode.value(manner));
        return response.toWire();
    }

    @ParameterizedTest
    @CsvSource({
        "NXDOMAIN, NOERROR, Au0 NXDOMAIN@0",
        "REFUSED, NOERROR, Au0 REFUSED@0",
        "SERVFAIL, NOERROR, Au0 Bu0 NOERROR@0",
        "SERVFAIL, closed, Au0 Bu0 Bt0 SERVFAIL@0"
    })
    void blockingAnswerStandsAndIsNoFailure(String first, String second, String expected) {
        assertThat(ask(first, second)).isEqualTo(expected);
        assertThat(ask("NOERROR", "NOERROR")).isEqualTo("Au0 NOERROR@0");
    }

    @ParameterizedTest
    @CsvSource({
        "lossy, Au0 Au666 NXDOMAIN@666",
        "limited, Au0 Au666 At1000 NXDOMAIN@1000",
        "noUdp, Au0 At0 NXDOMAIN@0",
        "busy, Au0 Au666 At1000 Au1332 Au2000 Au2666 At3000 Au3332 none@4500",
        "silent, Au0 Au666 At1000 Au1332 Uu2000 NOERROR@2000",
        "closed, Au0 At0 Uu0 NOERROR@0"
    })
    void onlyAServerThatIsDownIsBypassed(String manner, String expected) {
        assertThat(ask(manner)).isEqualTo(expected);
    }

    @Test
    void silentServerGoesLastUntilItsNextChance() {
        for (int round = 0; round < 2; round++) {
            assertThat(ask("silent", "NOERROR")).isEqualTo("Au0 Au500 At750 Au1000 Bu1500 NOERROR@1500");
            assertThat(ask("silent", "NOERROR")).isEqualTo("Bu0 NOERROR@0");
            clock.nowMillis += Failover.RETRY_MILLIS;
        }
    }

    @Test
    void silentServersAreStillAskedBeforeFallingBack() {
        assertThat(ask("silent", "silent")).endsWith("Uu3000 NOERROR@3000");
        assertThat(ask("silent", "silent")).contains("At200", "Bt600").endsWith("Uu800 NOERROR@800");
        assertThat(ask("NXDOMAIN", "silent")).isEqualTo("Au0 NXDOMAIN@0");
        otherwise = Action.FAIL;
        assertThat(ask("silent", "silent")).doesNotContain("U").endsWith("none@4500");
    }

    @Test
    void serverThatWasNotAskedIsNotGivenUp() {
        Attempt attempt = new Attempt(USUAL.get(0), true, 0, Turn.WAIT_MILLIS);

        assertThat(List.of(attempt.next(9_000, false), attempt.next(9_000, true), attempt.next(10_000, true)))
                .containsExactly(Attempt.Step.WAIT, Attempt.Step.OPEN_STREAM, Attempt.Step.GIVE_UP);
    }

    @Test
    void stallOfThisMachineDoesNotCountAgainstTheServer() {
        Attempt attempt = new Attempt(USUAL.get(0), false, 0, Turn.WAIT_MILLIS);
        attempt.next(0, true);

        assertThat(List.of(attempt.next(9_000, true), attempt.next(9_000, true), attempt.next(9_000, true)))
                .containsExactly(Attempt.Step.SEND_DATAGRAM, Attempt.Step.OPEN_STREAM, Attempt.Step.WAIT);
    }
}
