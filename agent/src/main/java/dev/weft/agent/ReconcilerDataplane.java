package dev.weft.agent;

import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.metrics.Histogram;
import dev.weft.agent.metrics.Labels;
import dev.weft.agent.metrics.MetricsText;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.SpawnWatch;
import dev.weft.agent.os.TimedRunner;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.AccessControl;
import dev.weft.agent.reconcile.ExitChoice;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.RoutingReconciler;
import dev.weft.agent.reconcile.SettingsRules;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.reconcile.tunnel.StandingWish;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.routing.ReconciledRouting;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.RulesControl;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** WireGuard on this machine. */
final class ReconcilerDataplane implements Dataplane {
    private final SpawnWatch spawns = new SpawnWatch(ProcessRunner.local());
    private final TimedRunner commands = new TimedRunner(spawns, Clock.system());
    private final Machine machine = Machine.local(commands);
    private final String interfaceName;
    private final Reconciler reconciler;
    private final RoutingMachine routing;
    private volatile Collection<InetAddress> reached = List.of();
    private volatile List<Member> members = List.of();
    private final Histogram passes = new Histogram(0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5);

    /** @param own the inbound access that this machine's settings allow */
    ReconcilerDataplane(InterfaceConfig config, SettingsRules own, int controlPort, int guestPort, ExitChoice exit) {
        this.interfaceName = config.name();
        this.reconciler = new Reconciler(config, machine);
        reconciler.access().use(own, controlPort);
        reconciler.routing().use(new RoutingReconciler.Settings(controlPort, guestPort, exit::get));
        this.routing = new ReconciledRouting(reconciler, machine, exit, Clock.system());
        reconciler.onPass(millis -> passes.add(millis / 1e3));
    }

    @Override
    public void start(Snapshot lastKnown) {
        view(lastKnown);
        reconciler.start();
    }

    @Override
    public void onNetworkChange(Runnable listener) {
        reconciler.onUnderlayChange(listener);
    }

    @Override
    public void onPaths(Consumer<DataPath> listener) {
        reconciler.onPaths(path -> {
            reached = path.sessions().values().stream()
                    .map(Endpoint::address)
                    .distinct()
                    .toList();
            listener.accept(path);
        });
    }

    @Override
    public void addressChanged() {
        reconciler.addressChanged();
    }

    @Override
    public void view(Snapshot snapshot) {
        members = snapshot.view().members();
        reconciler.view(snapshot);
    }

    @Override
    public void useKey(PublicKey32 key) {
        reconciler.useKey(key);
    }

    @Override
    public void relays(boolean now) {
        reconciler.relays(now);
    }

    @Override
    public String problem() {
        return reconciler.problem().orElse("");
    }

    @Override
    public PlanJson plan() {
        List<PlanJson.StepJson> steps = reconciler.plan().steps().stream()
                .map(ReconcilerDataplane::json)
                .toList();
        return new PlanJson(steps, reconciler.skipped());
    }

    @Override
    public List<String> skipped() {
        return reconciler.skipped();
    }

    @Override
    public RulesControl rules(ControlPlane controlPlane) {
        return new SignedRulesControl(controlPlane, reconciler.access(), reconciler.routing()::carriers);
    }

    @Override
    public List<String> rulesWarnings(ControlPlane controlPlane) {
        return new SignedRulesControl(controlPlane, reconciler.access(), reconciler.routing()::carriers).warnings();
    }

    @Override
    public RoutingMachine routing() {
        return routing;
    }

    @Override
    public String enforcementFailure() {
        return reconciler.enforcementFailure();
    }

    /** Completes with the reason once only a restart of the agent can help. */
    CompletableFuture<String> failure() {
        return spawns.failure();
    }

    @Override
    public void onAttributesChange(Runnable listener) {
        reconciler.onApplied(listener);
    }

    @Override
    public Map<String, String> attributes() {
        Map<String, String> attributes =
                new TreeMap<>(Map.of(Service.MESH_APPLIED, reconciler.applied().text()));
        AccessControl.State state = reconciler.access().state();
        if (state == AccessControl.State.ENFORCED) {
            attributes.put(Service.MESH_RULES, Service.RULES_ENFORCED);
        } else if (state == AccessControl.State.FREE && reconciler.access().isPossible()) {
            attributes.put(Service.MESH_RULES, Service.RULES_ABLE);
        }
        return attributes;
    }

    @Override
    public @Nullable StandingWish wish() {
        return reconciler.wish();
    }

    @Override
    public boolean passesIpv6() {
        return machine.passesIpv6();
    }

    @Override
    public boolean carriesIpv6() {
        return machine.carriesIpv6(interfaceName);
    }

    private static PlanJson.StepJson json(Step step) {
        if (step instanceof Step.OfPeer ofPeer) {
            String name = ofPeer.label().isEmpty() ? null : ofPeer.label();
            return new PlanJson.StepJson(
                    step.kind().word(), step.describe(), ofPeer.key().toString(), name);
        }
        return new PlanJson.StepJson(step.kind().word(), step.describe(), null, null);
    }

    @Override
    public Map<PublicKey32, TunnelJson> tunnels() {
        Map<PublicKey32, TunnelJson> tunnels = new HashMap<>();
        reconciler.tunnels().forEach((key, state) -> tunnels.put(key, json(state)));
        return tunnels;
    }

    @Override
    public List<ExplanationJson.PeerChangeJson> peerChanges(NodeId member) {
        return reconciler.history().of(member).stream()
                .map(change ->
                        new ExplanationJson.PeerChangeJson(change.time().toString(), change.cause(), change.text()))
                .toList();
    }

    private TunnelJson json(TunnelState state) {
        @Nullable
        NamedNodeJson relay = state.relay()
                .flatMap(key -> members.stream()
                        .filter(member -> member.wireguardKey().equals(key))
                        .min(Comparator.comparing(member -> !member.status().isPresent())))
                .map(NamedNodeJson::of)
                .orElse(null);
        @Nullable Instant handshake = state.latestHandshake().orElse(null);
        return new TunnelJson(
                state.status().word(),
                relay,
                relay == null ? null : !state.isNested(),
                state.endpoint().map(Endpoint::toString).orElse(null),
                null,
                handshake == null ? null : handshake.toString(),
                null,
                state.receivedBytes(),
                state.sentBytes());
    }

    @Override
    public void writeMetrics(MetricsText text) {
        commands.write(text);

        text.histograms(
                "weft_reconcile_seconds",
                "How long passes over the interface took that did not fail.",
                Map.of(Labels.NONE, passes));
    }

    @Override
    public List<InetAddress> localAddresses() {
        return machine.localAddresses(reached, interfaceName);
    }

    @Override
    public void tearDown() {
        reconciler.tearDown();
    }

    @Override
    public void close() {
        reconciler.close();
    }
}
