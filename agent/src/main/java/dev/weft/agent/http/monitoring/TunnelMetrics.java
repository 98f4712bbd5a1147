package dev.weft.agent.http.monitoring;

import dev.weft.agent.http.view.Views;
import dev.weft.agent.link.Link;
import dev.weft.controlplane.metrics.Labels;
import dev.weft.controlplane.metrics.MetricsText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tunnels to the members that are alive or suspect. */
final class TunnelMetrics {
    private final Map<Labels, Long> states = new LinkedHashMap<>();
    private final Map<Labels, Integer> up = new LinkedHashMap<>();
    private final Map<Labels, Long> ages = new LinkedHashMap<>();
    private final Map<Labels, Double> roundTrips = new LinkedHashMap<>();
    private final Map<Labels, Long> received = new LinkedHashMap<>();
    private final Map<Labels, Long> sent = new LinkedHashMap<>();

    private TunnelMetrics() {}

    static void write(MetricsText text, List<Link> links, long nowSeconds) {
        TunnelMetrics metrics = new TunnelMetrics();
        Views.tunnels(links).forEach((state, count) -> metrics.states.put(Labels.of("state", state), count));
        links.stream()
                .filter(link -> link.member().status().isPresent())
                .forEach(link -> metrics.add(link, nowSeconds));
        metrics.write(text);
    }

    private void add(Link link, long nowSeconds) {
        Labels labels = Labels.of("id", link.member().id().toString())
                .and("name", link.member().name());
        if (link.state() != Link.State.IDLE) {
            up.put(labels, link.state().works() ? 1 : 0);
        }
        received.put(labels, link.path().receivedBytes());
        sent.put(labels, link.path().sentBytes());
        link.roundTripMillis().ifPresent(millis -> roundTrips.put(labels, millis / 1_000.0));
        link.path().latestHandshake().ifPresent(at -> ages.put(labels, Math.max(0, nowSeconds - at.getEpochSecond())));
    }

    private void write(MetricsText text) {
        text.gauges("weft_tunnels", "Tunnels to members that are alive or suspect, by state.", states);
        text.gauges(
                "weft_tunnel_up",
                "Whether the tunnel to a member is up, directly or through a relay; left out while it is idle.",
                up);
        text.gauges(
                "weft_tunnel_last_handshake_age_seconds",
                "Time since the last handshake with a member; left out when there was none.",
                ages);
        text.gauges(
                "weft_tunnel_round_trip_seconds",
                "Round trip of the last probe inside the tunnel to a member; left out when none was answered.",
                roundTrips);
        text.counters("weft_tunnel_received_bytes_total", "Received from a member since its peer was added.", received);
        text.counters("weft_tunnel_sent_bytes_total", "Sent to a member since its peer was added.", sent);
    }
}
