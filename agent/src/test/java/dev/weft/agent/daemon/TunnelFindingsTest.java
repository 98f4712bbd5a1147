package dev.weft.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.diagnosis.Diagnosis;
import dev.weft.agent.diagnosis.RouteWatch;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Severity;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** How tunnels are shown, and which of them cause warnings. */
class TunnelFindingsTest {
    private static final TunnelJson UP = new TunnelJson("up", null, "2026-01-02T03:04:06Z", null, 10, 20);
    private static final TunnelJson DOWN = new TunnelJson("down", null, null, null, 0, 20);
    private static final TunnelProbe ANSWERED = new TunnelProbe(OptionalLong.of(7), 0);
    private static final TunnelProbe SILENT = new TunnelProbe(OptionalLong.of(7), TunnelProbe.SILENT_PROBES);
    private static final RouteWatch.Result NO_ROUTE = new RouteWatch.Result("", Set.of());
    private static final NodeId TWO = Samples.node(2);

    private final Snapshot snapshot = Samples.snapshot(
            Samples.member(1, "node1", MemberStatus.ALIVE),
            Samples.member(2, "node2", MemberStatus.ALIVE),
            Samples.member(3, "node3", MemberStatus.DEAD));

    @Test
    void workingTunnelHasARoundTripAndNoWarning() {
        TunnelJson tunnel = view(UP, ANSWERED);
        assertThat(tunnel.state()).isEqualTo("up");
        assertThat(tunnel.roundTripMillis()).isEqualTo(7);
        assertThat(warnings(tunnel, Set.of())).isEmpty();
    }

    @Test
    void sessionThatReceivesNothingIsDown() {
        TunnelJson tunnel = view(UP, SILENT);
        assertThat(tunnel.state()).isEqualTo("down");
        assertThat(tunnel.roundTripMillis()).isNull();
        assertThat(warnings(tunnel, Set.of()))
                .singleElement()
                .satisfies(
                        warning -> assertThat(warning.evidence()).contains("node2", "nothing comes back", "firewall"));
    }

    @Test
    void unresponsivePeerIsReportedWithEndpointsAndLikelyCauses() {
        assertThat(warnings(DOWN, Set.of(TWO))).singleElement().satisfies(warning -> {
            assertThat(warning.member()).isEqualTo(TWO);
            assertThat(warning.evidence())
                    .contains("node2", "198.18.0.2:51820", "firewall", "NAT", "weft config set relay true");
        });
    }

    @Test
    void peerThatIsStillBeingTriedCausesNoWarning() {
        assertThat(warnings(DOWN, Set.of())).isEmpty();
    }

    @Test
    void deadMembersCauseNoTunnelWarning() {
        assertThat(findings(snapshot, Map.of(Samples.key(3), DOWN), Set.of(Samples.node(3)), 51820))
                .isEmpty();
    }

    @Test
    void aDeadMemberWhoseTunnelIsDownIsNamedInANote() {
        assertThat(new Diagnosis(snapshot)
                        .tunnels(Views.tunnelFacts(Map.of(Samples.key(3), DOWN)), Set.of(), 51820, false, NO_ROUTE)
                        .findings())
                .singleElement()
                .matches(finding -> finding.code() == Code.MEMBERS_DEAD
                        && finding.evidence().contains("node3"));
    }

    @Test
    void aRouteThatTakesTheTrafficIsBlamedInsteadOfAFirewall() {
        RouteWatch.Result routes = new RouteWatch.Result("traffic for node2 does not enter wg0", Set.of(TWO));
        assertThat(new Diagnosis(snapshot)
                        .tunnels(Views.tunnelFacts(Map.of(Samples.key(2), DOWN)), Set.of(TWO), 51820, false, routes)
                        .findings())
                .extracting(Finding::code)
                .containsExactly(Code.ROUTE_CONFLICT, Code.MEMBERS_DEAD);
    }

    @Test
    void aRelayThatDoesNotForwardIsNamed() {
        Reach reach = new Reach(List.of(), List.of(), new TreeMap<>(Map.of(TWO, Samples.node(3))), new TreeSet<>());
        Snapshot relayed =
                new Snapshot(snapshot.version(), snapshot.self(), snapshot.standing(), snapshot.view(), reach);
        Map<PublicKey32, TunnelJson> tunnels = TunnelView.of(
                Map.of(Samples.key(2), new TunnelJson("relayed", null, null, null, 0, 0)),
                relayed,
                Map.of(TWO, SILENT),
                Set.of(TWO));
        assertThat(findings(relayed, tunnels, Set.of(TWO), 51820))
                .singleElement()
                .satisfies(warning -> assertThat(warning.evidence()).contains("through the relay node3"));
    }

    @Test
    void unreachedPeerWithUnknownTunnelStateIsShownAsDown() {
        TunnelJson unknown = new TunnelJson(TunnelJson.UNKNOWN, null, null, null, 0, 0);
        Map<PublicKey32, TunnelJson> wireguard = Map.of(Samples.key(2), unknown);
        assertThat(TunnelView.of(wireguard, snapshot, Map.of(), Set.of())).isEqualTo(wireguard);

        Map<PublicKey32, TunnelJson> tunnels = TunnelView.of(wireguard, snapshot, Map.of(), Set.of(TWO));

        assertThat(tunnels.values()).extracting(TunnelJson::state).containsExactly(TunnelJson.DOWN);
        assertThat(findings(snapshot, tunnels, Set.of(TWO), 51820))
                .singleElement()
                .satisfies(warning -> assertThat(warning.evidence()).contains("node2", "does not answer"));
    }

    @Test
    void ownPortIsSuspectedFirstWhenNoTunnelWorks() {
        Snapshot three = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.member(2, "node2", MemberStatus.ALIVE),
                Samples.member(3, "node3", MemberStatus.ALIVE));
        List<Finding> warnings = findings(
                three, Map.of(Samples.key(2), DOWN, Samples.key(3), DOWN), Set.of(TWO, Samples.node(3)), 51820);
        assertThat(warnings).hasSize(3);
        assertThat(warnings.get(0).evidence()).contains("no tunnel works", "51820");
        assertThat(warnings.get(0).member()).isNull();
    }

    private TunnelJson view(TunnelJson tunnel, TunnelProbe probe) {
        return TunnelView.of(Map.of(Samples.key(2), tunnel), snapshot, Map.of(TWO, probe), Set.of())
                .getOrDefault(Samples.key(2), TunnelJson.NONE);
    }

    private List<Finding> warnings(TunnelJson tunnel, Set<NodeId> unreached) {
        return findings(snapshot, Map.of(Samples.key(2), tunnel), unreached, 51820);
    }

    /** Without the note on dead members, which every snapshot here has. */
    private static List<Finding> findings(
            Snapshot snapshot, Map<PublicKey32, TunnelJson> tunnels, Set<NodeId> unreached, int port) {
        return new Diagnosis(snapshot)
                .tunnels(Views.tunnelFacts(tunnels), unreached, port, false, NO_ROUTE).findings().stream()
                        .filter(finding -> finding.code().severity() == Severity.WARNING)
                        .toList();
    }
}
