package dev.weft.lab;

import static dev.weft.lab.ForwardingLab.EXIT;
import static dev.weft.lab.ForwardingLab.FAR_HOST;
import static dev.weft.lab.ForwardingLab.INTERNET;
import static dev.weft.lab.ForwardingLab.IPV6_HOST;
import static dev.weft.lab.ForwardingLab.PHONE;
import static dev.weft.lab.ForwardingLab.ROUTER;
import static dev.weft.lab.ForwardingLab.USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.rules.AccessJson;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Draws hosts for a {@link ForwardingLab}, and judges by packets what Weft says of them. {@code -Dlab.forwardingSeed}
 * is the first seed, and {@code -Dlab.forwardingDraws} their number.
 */
@Tag("lab")
@Timeout(120)
class ForwardingWalkLabTest {

    private static ForwardingLab lab;

    @BeforeAll
    static void begin(@TempDir Path scratch) throws IOException {
        lab = new ForwardingLab("drawn", scratch);
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    static LongStream seeds() {
        long first = Long.getLong("lab.forwardingSeed", 1);
        return LongStream.range(first, first + Integer.getInteger("lab.forwardingDraws", 4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void whatWeftSaysAgreesWithThePackets(long seed) {
        ForwardingDraw draw = ForwardingDraw.of(new SplittableRandom(seed));
        lab.setUp(draw);
        lab.leaked();

        List<String> faults = new ArrayList<>();
        Deadline.of(Duration.ofSeconds(30)).eventually(() -> {
            faults.clear();
            judge(draw, faults);
            return faults.isEmpty();
        });

        assertThat(faults).as("seed %d: %s", seed, draw).isEmpty();
        assertThat(lab.leaked())
                .as("unencrypted packets with seed %d: %s", seed, draw)
                .isZero();
    }

    private static List<Probe> probes(ForwardingDraw draw) {
        List<Probe> probes = new ArrayList<>();
        for (int from : List.of(USER, ROUTER, EXIT, PHONE)) {
            List<String> hosts =
                    new ArrayList<>(List.of(lab.atSite(20), lab.atSite(21), lab.atSite(2), FAR_HOST, IPV6_HOST));
            if (from == ROUTER) {
                // Only under a mapped range has Weft a part in what a router sends to its own networks.
                hosts.removeIf(host -> !host.startsWith("10."));
            }
            List.of(USER, PHONE).stream()
                    .filter(to -> to != from)
                    .map(lab::address)
                    .forEach(hosts::add);
            if (from == PHONE || (from == USER && draw.usesExit())) {
                hosts.add(INTERNET);
            }
            hosts.forEach(host -> probes.add(ForwardingLab.probe(from, host)));
        }
        return probes;
    }

    private static void judge(ForwardingDraw draw, List<String> faults) {
        List<Probe> probes = probes(draw);
        List<Probe> failing = Probe.failing(lab.network.lab, probes);
        for (Probe probe : probes) {
            String host = probe.what().split(" ", -1)[1];
            AccessJson said = lab.explain(probe.from(), host);
            if (said.allowed() == failing.contains(probe)) {
                faults.add(probe + (said.allowed() ? " fails: " : " connects: ") + said);
            } else if (!said.allowed() && draw.rules().isEmpty() && !mayFail(draw, probe.from(), host)) {
                faults.add(probe + " could work: " + said.obstacle());
            }
        }
        Map<String, String> hosts = Map.of(
                lab.atSite(0) + "/24",
                lab.atSite(21),
                "192.168.7.0/24",
                FAR_HOST,
                "fd00:1::/64",
                IPV6_HOST,
                "exit",
                INTERNET);
        for (int member : List.of(USER, EXIT)) {
            hosts.forEach((range, host) -> {
                Probe probe = ForwardingLab.probe(member, host);
                boolean isCarrying = lab.state(member, range).equals(RoutesJson.CARRYING);
                // Rules may close this port or this host, and leave others open.
                boolean isPartlyOpen = !draw.rules().isEmpty() && isOpenSomewhere(member, range, host);
                if (probes.contains(probe) && isCarrying == failing.contains(probe) && !(isCarrying && isPartlyOpen)) {
                    faults.add(probe + (isCarrying ? " fails, but " : " connects, but ") + range + " is "
                            + lab.state(member, range));
                }
            });
        }
    }

    private static boolean isOpenSomewhere(int member, String range, String host) {
        return List.of(host, range.endsWith(".1.0/24") ? lab.atSite(20) : host).stream()
                .anyMatch(each -> !lab.explain(member, each).ports().equals("none"));
    }

    /** Whether the draw itself has taken the way away. */
    private static boolean mayFail(ForwardingDraw draw, int from, String host) {
        if (host.equals(INTERNET)) {
            return !draw.exit().isOnline();
        } else if (host.equals(IPV6_HOST)) {
            return !draw.router().forwardsIpv6()
                    || (from == PHONE && !draw.exit().forwardsIpv6());
        }
        return draw.hotel() && from == USER && host.startsWith("192.168.1.") && !host.endsWith(".20");
    }
}
