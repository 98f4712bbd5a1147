package dev.weft.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.diagnosis.RouteWatch;
import dev.weft.agent.diagnosis.TunnelFindings;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.testing.SamplePaths;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict on a link, and the findings that follow from it. */
class TunnelFindingsTest {
    private static final TunnelState UP = SamplePaths.direct(TunnelState.Status.UP);
    private static final TunnelState DOWN = SamplePaths.direct(TunnelState.Status.DOWN);
    private static final NodeId TWO = Samples.node(2);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # status | reason      | path     | evidence             | state   | cause            | finding
            ALIVE    | NONE        | UP       | answered             | UP      | WORKS            |
            ALIVE    | NONE        | UP       | silent               | DOWN    | SILENT           | TUNNEL_SILENT
            ALIVE    | NONE        | UP       | briefly silent       | DOWN    | UNSTEADY         |
            ALIVE    | NONE        | UP       | silent since         | UP      | WORKS            |
            ALIVE    | NONE        | UP       | silent stale         | UNKNOWN | NO_ANSWER        | MEMBERS_DEAD
            UNKNOWN  | NONE        | UP       | silent               | UNKNOWN | NO_ANSWER        | MEMBERS_DEAD
            UNKNOWN  | NONE        | IDLE     | -                    | IDLE    | UNCHECKED        |
            ALIVE    | NONE        | DOWN     | -                    | DOWN    | CONNECTING       |
            ALIVE    | NONE        | DOWN     | unreached            | DOWN    | NO_HANDSHAKE     | TUNNEL_UNANSWERED
            ALIVE    | NONE        | DOWN     | unreached route      | DOWN    | ROUTE_CONFLICT   | ROUTE_CONFLICT
            SUSPECT  | SILENT      | DOWN     | unreached            | DOWN    | NO_ANSWER        |
            ALIVE    | NONE        | UNKNOWN  | -                    | UNKNOWN | UNUSED           |
            ALIVE    | NONE        | UNKNOWN  | unreached            | DOWN    | NO_HANDSHAKE     | TUNNEL_UNANSWERED
            ALIVE    | NONE        | RELAYED  | unreached silent     | DOWN    | RELAY_SILENT     | RELAY_SILENT
            DEAD     | REFUSED     | RELAYED  | unreached answered   | RELAYED | AGENT_DOWN       | AGENT_DOWN
            DEAD     | SILENT      | DOWN     | unreached            | DOWN    | OFFLINE          | MEMBERS_DEAD
            DEAD     | REFUSED     | UNCONFIRMED | -                 | UNKNOWN | AGENT_DOWN       | AGENT_DOWN
            DEAD     | STOPPED     | UNCONFIRMED | missed            | UNKNOWN | STAYS_STOPPED    | AGENT_DOWN
            DEAD     | SILENT      | IDLE     | -                    | IDLE    | UNTESTED         | MEMBERS_DEAD
            DEAD     | COORDINATOR | UP       | answered             | UP      | UNREPORTED       | MEMBERS_DEAD
            DEAD     | COORDINATOR | UP       | answered since       | UP      | COORDINATOR_LOST | MEMBER_UNREPORTED
            DEAD     | COORDINATOR | UP       | answered since stale | UP      | WORKS            |
            DEAD     | COORDINATOR | UP       | always silent since  | UP      | AGENT_DOWN       | AGENT_DOWN
            DEAD     | COORDINATOR | UP       | silent since         | UP      | UNREPORTED       | MEMBERS_DEAD
            DEAD     | COORDINATOR | UP       | long silent since    | UP      | AGENT_DOWN       | AGENT_DOWN
            DEAD     | COORDINATOR | UP       | briefly silent since | UP      | UNREPORTED       | MEMBERS_DEAD
            DEAD     | RESTARTING  | UP       | -                    | UP      | RESTARTING       |
            DEAD     | OVERDUE     | UP       | missed               | UP      | AGENT_DOWN       | AGENT_DOWN
            DEAD     | STOPPED     | UP       | -                    | UP      | STOPPED          |
            DEAD     | STOPPED     | UP       | missed               | UP      | STAYS_STOPPED    | AGENT_DOWN
            DEAD     | STOPPED     | DOWN     | missed               | DOWN    | STAYS_STOPPED    | MEMBERS_DEAD
            """)
    void theVerdictGoesNoFurtherThanTheEvidence(
            MemberStatus status,
            Reason reason,
            TunnelState.Status path,
            String evidence,
            Link.State state,
            Cause cause,
            @Nullable Code code) {
        Links links = links(status, reason, path, evidence);

        assertThat(second(links).state()).isEqualTo(state);
        assertThat(second(links).cause()).isEqualTo(cause);
        assertThat(second(links).remedy().steps()).hasSize(code == Code.AGENT_DOWN ? 1 : 0);
        assertThat(findings(links).stream().map(Finding::code).toList())
                .isEqualTo(Stream.ofNullable(code).toList());
    }

    @Test
    void onlyAnAgentThatAnswersHasARoundTrip() {
        assertThat(second(alive(TunnelState.Status.UP, "answered")).roundTripMillis())
                .hasValue(7);
        assertThat(second(alive(TunnelState.Status.UP, "silent")).roundTripMillis())
                .isEmpty();
        assertThat(second(links(MemberStatus.DEAD, Reason.REFUSED, TunnelState.Status.UP, "answered"))
                        .roundTripMillis())
                .isEmpty();
    }

    @Test
    void warningsNameWhatWasTriedAndTheLikelyCauses() {
        assertThat(findings(alive(TunnelState.Status.UP, "silent")).get(0).evidence())
                .contains("node2", "nothing comes back", "firewall");
        assertThat(findings(alive(TunnelState.Status.DOWN, "unreached")).get(0).evidence())
                .contains("node2", "198.18.0.2:51820", "firewall", "NAT", "weft config set relay true");
        assertThat(findings(alive(TunnelState.Status.RELAYED, "silent")).get(0).evidence())
                .contains("through the relay node3");
    }

    @Test
    void ownPortIsSuspectedFirstWhenNoTunnelWorks() {
        List<Finding> warnings = findings(new Links(
                SamplePaths.seeing(MemberStatus.ALIVE, Reason.NONE, false),
                true,
                Map.of(Samples.key(2), DOWN, Samples.key(3), DOWN),
                Set.of(TWO, Samples.node(3)),
                Map.of(),
                Map.of()));
        assertThat(warnings).hasSize(3);
        assertThat(warnings.get(0).evidence()).contains("no tunnel works", "51820");
        assertThat(warnings.get(0).member()).isNull();
        assertThat(warnings.get(1).member()).isEqualTo(TWO);
    }

    private static Links alive(TunnelState.Status path, String evidence) {
        return links(MemberStatus.ALIVE, Reason.NONE, path, evidence);
    }

    /** @param evidence words; {@code since} means that the probes were sent after a reported death */
    private static Links links(MemberStatus status, Reason reason, TunnelState.Status path, String evidence) {
        boolean isSilent = evidence.contains("silent");
        int lost = evidence.contains("briefly")
                ? TunnelProbe.SILENT_PROBES
                : evidence.contains("long") ? 14 : TunnelProbe.BLOCKED_PROBES;
        TunnelProbe probe = new TunnelProbe(
                (isSilent && !evidence.contains("always")) || evidence.contains("answered")
                        ? OptionalLong.of(7)
                        : OptionalLong.empty(),
                isSilent ? lost : 0,
                OptionalInt.empty(),
                evidence.contains("since"));
        TunnelState tunnel =
                path == TunnelState.Status.RELAYED ? SamplePaths.relayed(Samples.key(3)) : SamplePaths.direct(path);
        return new Links(
                SamplePaths.seeing(status, reason, evidence.contains("missed")),
                !evidence.contains("stale"),
                Map.of(Samples.key(2), tunnel, Samples.key(3), UP),
                evidence.contains("unreached") ? Set.of(TWO) : Set.of(),
                Map.of(TWO, probe),
                evidence.contains("route") ? Map.of(TWO, Cause.ROUTE_CONFLICT) : Map.of());
    }

    private static Link second(Links links) {
        return links.to(links.snapshot().view().member(TWO).orElseThrow());
    }

    private static List<Finding> findings(Links links) {
        Set<NodeId> cutOff = links.obstacles().keySet();
        RouteWatch.Result routes = new RouteWatch.Result(cutOff.isEmpty() ? "" : "a route takes it", cutOff);
        return new Health().register().set(TunnelFindings.of(links, 51820, routes));
    }
}
