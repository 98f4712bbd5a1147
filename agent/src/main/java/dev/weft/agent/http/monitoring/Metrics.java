package dev.weft.agent.http.monitoring;

import dev.weft.agent.finding.Code;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.agent.http.event.EventHub;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Readiness;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.metrics.ProcessMetrics;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.metrics.Labels;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Everything that {@code /metrics} shows. */
public final class Metrics {
    private final AgentNode agent;
    private final EventHub hub;
    private final SlowClients connections;
    private final MembershipTimes times;
    private final Clock clock;
    private final InviteMetrics invites;

    public Metrics(AgentNode agent, EventHub hub, SlowClients connections, MembershipTimes times, Clock clock) {
        this.agent = agent;
        this.hub = hub;
        this.connections = connections;
        this.times = times;
        this.clock = clock;
        this.invites = new InviteMetrics(agent.controlPlane(), clock);
    }

    String text() {
        MetricsText text = new MetricsText();
        Snapshot snapshot = agent.snapshot();
        ControlPlaneStatus status = agent.controlPlane().status();
        info(text, snapshot, status);
        ControlPlaneMetrics.write(text, snapshot, status);
        invites.write(text);
        times.write(text);
        TunnelMetrics.write(text, agent.links(snapshot).all(), clock.epochSeconds());
        agent.writeMetrics(text);
        text.gauge("weft_http_connections", "Open connections to the HTTP interface.", connections.count());
        text.gauge("weft_http_event_listeners", "Programs that listen to events.", hub.listeners());
        text.counter(
                "weft_http_event_listeners_dropped_total",
                "Listeners that did not read and lost their connection.",
                (double) hub.dropped());
        ProcessMetrics.write(text);
        return text.toString();
    }

    private void info(MetricsText text, Snapshot snapshot, ControlPlaneStatus status) {
        Labels labels = Labels.of("version", agent.version())
                .and("node", snapshot.self().toString())
                .and("network", snapshot.view().network().toString())
                .and("network_name", snapshot.view().networkName())
                .and("control_plane", status.kind());
        text.gauges("weft_info", "This agent.", Map.of(labels, 1));
        text.gauge(
                "weft_healthy", "As /healthz says.", Readiness.failures(agent).isEmpty() ? 1 : 0);
        List<FindingJson> findings = Views.findings(agent, snapshot, status);
        Map<Labels, Integer> counts = new LinkedHashMap<>();
        for (Code code : Code.values()) {
            counts.put(
                    Labels.of("code", code.word())
                            .and("severity", code.severity().word()),
                    0);
        }
        findings.forEach(finding ->
                counts.merge(Labels.of("code", finding.code()).and("severity", finding.severity()), 1, Integer::sum));
        text.gauges("weft_findings", "Findings in /v1/status, by code.", counts);
        text.gauge(
                "weft_warnings",
                "Warnings in /v1/status.",
                Views.warnings(findings).size());
        text.gauge(
                "weft_enforcement_failed",
                "Whether this machine cannot apply a revocation or the access rules.",
                findings.stream().anyMatch(finding -> finding.has(Code.ENFORCEMENT_FAILED)) ? 1 : 0);
        text.gauge(
                "weft_plane_stale",
                "Whether the control plane shows what may be old, as GET /v1/plane says.",
                agent.planes().state().trouble().isEmpty() ? 0 : 1);
        text.gauge("weft_time_seconds", "This machine's clock, in seconds since 1970.", (double) clock.epochSeconds());
        text.gauge(
                "weft_ready", "As /readyz says.", Readiness.unreadiness(agent).isEmpty() ? 1 : 0);
    }
}
