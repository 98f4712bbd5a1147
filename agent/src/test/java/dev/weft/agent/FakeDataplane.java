package dev.weft.agent;

import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.RulesControl;
import dev.weft.agent.testing.FakeRouting;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A data plane that records the calls it receives, in order. */
class FakeDataplane implements Dataplane {
    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile @Nullable RuntimeException startFailure;
    volatile String problem = "";
    volatile Runnable networkListener = () -> {};
    volatile List<InetAddress> addresses = List.of(Endpoint.parseAddress("198.18.0.1"));

    @Override
    public void start(Snapshot lastKnown) {
        calls.add("start with " + lastKnown.view().members().size() + " members");
        RuntimeException failure = startFailure;
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void onNetworkChange(Runnable listener) {
        networkListener = listener;
    }

    @Override
    public void view(Snapshot snapshot) {
        calls.add("view " + snapshot.version());
    }

    @Override
    public void useKey(PublicKey32 key) {
        calls.add("key " + key);
    }

    @Override
    public String problem() {
        return problem;
    }

    @Override
    public RulesControl rules(ControlPlane controlPlane) {
        throw new AssertionError("nobody asks for rules here");
    }

    @Override
    public PlanJson plan() {
        return new PlanJson(List.of(), List.of());
    }

    @Override
    public Map<PublicKey32, TunnelJson> tunnels() {
        return Map.of();
    }

    @Override
    public List<InetAddress> localAddresses() {
        return addresses;
    }

    @Override
    public void tearDown() {
        calls.add("tearDown");
    }

    @Override
    public void close() {
        calls.add("close");
    }

    @Override
    public RoutingMachine routing() {
        return new FakeRouting();
    }
}
