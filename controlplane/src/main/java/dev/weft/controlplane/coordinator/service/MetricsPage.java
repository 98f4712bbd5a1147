package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import dev.weft.controlplane.metrics.Labels;
import dev.weft.controlplane.metrics.MetricsText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The coordinator's metrics in the Prometheus text format. */
final class MetricsPage {
    private static final Map<String, Family> FAMILIES = Map.of(
            "refused",
                    new Family("weft_coordinator_refused_total", "reason", "Datagrams and requests that were refused."),
            "entries",
                    new Family(
                            "weft_coordinator_entries_total", "verdict", "Entries received, by what became of them."),
            "datagrams", new Family("weft_coordinator_datagrams_total", "direction", "Datagrams."),
            "bytes", new Family("weft_coordinator_datagram_bytes_total", "direction", "Bytes in datagrams."),
            "statuses",
                    new Family(
                            "weft_coordinator_judgements_total", "status", "Machine status changes, by new status."));
    private static final Family OTHER =
            new Family("weft_coordinator_events_total", "event", "Other coordinator events.");

    private record Family(String name, String label, String help) {}

    private MetricsPage() {}

    static String of(CoordinatorCore core, boolean isHealthy) {
        MetricsText page = new MetricsText();
        Map<String, Long> machines = new TreeMap<>();
        for (Heard heard : Heard.values()) {
            machines.put(MemberList.word(heard), 0L);
        }
        core.machines().forEach(machine -> machines.merge(MemberList.word(machine.heard), 1L, Long::sum));
        page.gauges("weft_coordinator_machines", "Registered machines.", labelled("status", machines));
        page.gauge(
                "weft_coordinator_members",
                "Members of the network.",
                core.ledger().records().size());
        page.gauge("weft_coordinator_ledger_entries", "Entries held.", (double)
                core.ledger().feeds().entryCount());
        page.gauge(
                "weft_coordinator_can_store",
                "1 when entries can be stored.",
                core.storeFailure().isEmpty() ? 1 : 0);
        page.gauge("weft_coordinator_healthy", "As /healthz says.", isHealthy ? 1 : 0);
        Map<Family, Map<String, Long>> counters = new LinkedHashMap<>();
        core.effects().counters().forEach((name, value) -> {
            int dot = name.indexOf('.');
            Family family = dot < 0 ? OTHER : FAMILIES.getOrDefault(name.substring(0, dot), OTHER);
            counters.computeIfAbsent(family, same -> new TreeMap<>())
                    .put(family.equals(OTHER) ? name : name.substring(dot + 1), value);
        });
        counters.forEach(
                (family, values) -> page.counters(family.name(), family.help(), labelled(family.label(), values)));
        return page.toString();
    }

    private static Map<Labels, Long> labelled(String label, Map<String, Long> values) {
        Map<Labels, Long> samples = new LinkedHashMap<>();
        values.forEach((name, value) -> samples.put(Labels.of(label, name), value));
        return samples;
    }
}
