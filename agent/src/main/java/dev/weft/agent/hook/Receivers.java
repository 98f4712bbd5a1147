package dev.weft.agent.hook;

import dev.weft.agent.config.HookSettings;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.json.AlertsJson;
import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.http.view.AlertControl;
import dev.weft.agent.os.LineFile;
import dev.weft.controlplane.Alerting;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.Alerts;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.surroundings.Mutex;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All to which this machine sends alerts: the program of its settings, and the addresses in its state folder. */
public final class Receivers implements AlertControl {
    static final int MAX_WEBHOOKS = 8;
    private static final String FILE = "alerts";

    private final Mutex editing = new Mutex();
    private final LineFile file;
    private final @Nullable EventHook hook;
    private final Alerts alerts;
    private final ControlPlane plane;
    private final SortedMap<Integer, Webhook> webhooks = new ConcurrentSkipListMap<>();
    private final Map<String, Delivery> deliveries = new ConcurrentHashMap<>();

    /** It does not insist, or two copies of one disk would contradict each other without end. */
    private volatile @Nullable Alerting stated;

    /**
     * Call it before the control plane starts.
     *
     * @param handOver the file in which a non-root agent leaves the program's input
     */
    public Receivers(HookSettings settings, Path handOver, Path stateFolder, Alerts alerts, ControlPlane plane) {
        Path program = settings.program();
        this.hook = program == null ? null : new EventHook(program, settings.user(), handOver);
        this.alerts = alerts;
        this.plane = plane;
        this.file = new LineFile(stateFolder.resolve(FILE), "weft alerts 1");
        file.read("Delete it, and add the addresses again with 'weft alert add'", line -> {
            String[] words = line.split(" ", -1);
            if (words.length != 3 || !words[0].matches("[1-9]")) {
                throw new IllegalArgumentException("a line is not a number, a format and an address");
            }
            webhooks.put(Integer.parseInt(words[0]), Webhook.parse(words[2], words[1]));
        });
        alerts.follow(
                (events, snapshot) ->
                        EventJson.of(events, snapshot).stream().map(Json::text).toList(),
                () -> deliveries.values().forEach(Delivery::ring));
        webhooks.forEach((number, webhook) -> deliver(number.toString(), webhook));
        if (hook != null) {
            deliver(Alerts.PROGRAM, hook);
        }
        alerts.keepFor(Set.copyOf(deliveries.keySet()));
    }

    private void deliver(String reader, Receiver receiver) {
        deliveries.put(reader, new Delivery(reader, receiver, alerts, plane::snapshot));
    }

    @Override
    public AlertsJson list() {
        return json(number -> failure(Integer.toString(number)));
    }

    private String failure(String reader) {
        return Optional.ofNullable(deliveries.get(reader))
                .map(Delivery::failure)
                .orElse("");
    }

    private AlertsJson json(IntFunction<String> failures) {
        Snapshot now = plane.snapshot();
        return new AlertsJson(
                webhooks.entrySet().stream()
                        .map(each -> new AlertsJson.Receiver(
                                each.getKey(),
                                each.getValue().format().word(),
                                each.getValue().url().getHost(),
                                failures.apply(each.getKey())))
                        .toList(),
                hook != null,
                now.view().members().stream()
                        .filter(member -> MemberNames.isCurrent(member)
                                && !member.id().equals(now.self())
                                && !Alerting.of(member, now.view()).equals(Alerting.NONE))
                        .map(NamedNodeJson::of)
                        .toList());
    }

    @Override
    public AlertsJson add(String url, @Nullable String format) {
        Webhook webhook = Webhook.parse(url, format);
        editing.run(() -> {
            int number = IntStream.rangeClosed(1, MAX_WEBHOOKS)
                    .filter(each -> webhooks.containsKey(each)
                            && webhooks.get(each).url().equals(webhook.url()))
                    .findFirst()
                    .orElseGet(this::freeNumber);
            if (!webhook.equals(webhooks.get(number))) {
                change(number, webhook);
            }
        });
        return list();
    }

    private int freeNumber() {
        return IntStream.rangeClosed(1, MAX_WEBHOOKS)
                .filter(each -> !webhooks.containsKey(each))
                .findFirst()
                .orElseThrow(() -> new ControlPlaneException(
                        "a machine sends alerts to at most " + MAX_WEBHOOKS + " addresses: remove one first"));
    }

    @Override
    public AlertsJson remove(String number) {
        editing.run(() -> change(
                webhooks.keySet().stream()
                        .filter(each -> each.toString().equals(number))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("no address has that number; 'weft alert' lists them")),
                null));
        return list();
    }

    private void change(int number, @Nullable Webhook webhook) {
        SortedMap<Integer, Webhook> next = new TreeMap<>(webhooks);
        next.compute(number, (same, former) -> webhook);
        file.write(next.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue().format().word() + " "
                        + each.getValue().url())
                .toList());
        if (!file.isSaved()) {
            throw new ControlPlaneException(
                    "the state folder cannot be written, so nothing was changed. Is the disk full or read-only?");
        }
        webhooks.compute(number, (same, former) -> webhook);
        String reader = Integer.toString(number);
        Optional.ofNullable(deliveries.remove(reader)).ifPresent(Delivery::close);
        if (webhook != null) {
            deliver(reader, webhook);
        }
        alerts.keepFor(Set.copyOf(deliveries.keySet()));
        deliveries.values().forEach(Delivery::ring);
        announce();
    }

    @Override
    public AlertsJson test() {
        Map<Integer, String> failures = new ConcurrentHashMap<>();
        webhooks.entrySet().stream()
                .map(each -> Surroundings.current().start("alert-test", () -> {
                    try {
                        each.getValue()
                                .post(
                                        List.of("This is a test. Failures, returns and decisions will be told here."),
                                        plane.snapshot());
                        Optional.ofNullable(deliveries.get(each.getKey().toString()))
                                .ifPresent(Delivery::ring);
                    } catch (IOException e) {
                        failures.put(each.getKey(), String.valueOf(e.getMessage()));
                    }
                }))
                .toList()
                .forEach(Surroundings.current()::join);
        return json(number -> failures.getOrDefault(number, ""));
    }

    @Override
    public void announce() {
        Snapshot now = plane.snapshot();
        Alerting ways = new Alerting(!webhooks.isEmpty(), hook != null);
        Alerting known = stated != null
                ? stated
                : now.view()
                        .facts()
                        .statedBy(now.self(), Alerting.TOPIC, Alerting.KEY)
                        .orElse(Alerting.NONE);
        if (now.standing() == Snapshot.Standing.MEMBER && !ways.equals(known)) {
            // After a refusal, as on a full disk, the next periodic check tries again.
            var _ = plane.governance()
                    .state(Alerting.TOPIC, Alerting.KEY, ways.equals(Alerting.NONE) ? null : ways)
                    .thenRun(() -> stated = ways);
        }
    }

    public List<Finding> findings() {
        return Stream.concat(
                        Stream.ofNullable(hook)
                                .flatMap(program ->
                                        program.finding(!failure(Alerts.PROGRAM).isEmpty()).stream()),
                        webhooks.entrySet().stream()
                                .filter(each ->
                                        !failure(each.getKey().toString()).isEmpty())
                                .map(each -> Code.ALERTS_WAITING.found("alerts wait for address " + each.getKey() + " ("
                                        + each.getValue().format().word() + "): "
                                        + failure(each.getKey().toString()))))
                .toList();
    }

    public void writeMetrics(MetricsText text) {
        if (!deliveries.isEmpty()) {
            text.counter(
                    "weft_hook_runs_total",
                    "Messages that an address for alerts, or the program that onEvent names, has taken.",
                    deliveries.values().stream()
                            .mapToDouble(each -> each.done.doubleValue())
                            .sum());
            text.counter(
                    "weft_hook_failures_total",
                    "Attempts at that which failed.",
                    deliveries.values().stream()
                            .mapToDouble(each -> each.failed.doubleValue())
                            .sum());
        }
    }

    @Override
    public void close() {
        deliveries.values().forEach(Delivery::close);
    }
}
