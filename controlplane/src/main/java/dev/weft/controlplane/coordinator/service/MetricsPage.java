package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The coordinator's metrics in the Prometheus text format. */
final class MetricsPage {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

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

    static String of(CoordinatorCore core) {
        StringBuilder page = new StringBuilder();
        Map<String, Long> machines = new TreeMap<>();
        for (Heard heard : Heard.values()) {
            machines.put(MemberList.word(heard), 0L);
        }
        core.machines().forEach(machine -> machines.merge(MemberList.word(machine.heard), 1L, Long::sum));
        write(page, new Family("weft_coordinator_machines", "status", "Registered machines."), "gauge", machines);
        gauge(
                page,
                "weft_coordinator_members",
                "Members of the network.",
                core.ledger().records().size());
        gauge(
                page,
                "weft_coordinator_ledger_entries",
                "Entries held.",
                core.ledger().feeds().entryCount());
        gauge(
                page,
                "weft_coordinator_can_store",
                "1 when entries can be stored.",
                core.trouble().isEmpty() ? 1 : 0);
        Map<Family, Map<String, Long>> counters = new java.util.LinkedHashMap<>();
        core.effects().counters().forEach((name, value) -> {
            int dot = name.indexOf('.');
            Family family = dot < 0 ? OTHER : FAMILIES.getOrDefault(name.substring(0, dot), OTHER);
            counters.computeIfAbsent(family, same -> new TreeMap<>())
                    .put(family.equals(OTHER) ? name : name.substring(dot + 1), value);
        });
        counters.forEach((family, values) -> write(page, family, "counter", values));
        return page.toString();
    }

    private static void gauge(StringBuilder page, String name, String help, long value) {
        head(page, name, help, "gauge").append(name).append(' ').append(value).append('\n');
    }

    private static void write(StringBuilder page, Family family, String type, Map<String, Long> values) {
        head(page, family.name(), family.help(), type);
        values.forEach((label, value) -> page.append(
                String.format(Locale.ROOT, "%s{%s=\"%s\"} %d%n", family.name(), family.label(), label, value)));
    }

    private static StringBuilder head(StringBuilder page, String name, String help, String type) {
        return page.append("# HELP ")
                .append(name)
                .append(' ')
                .append(help)
                .append("\n# TYPE ")
                .append(name)
                .append(' ')
                .append(type)
                .append('\n');
    }
}
