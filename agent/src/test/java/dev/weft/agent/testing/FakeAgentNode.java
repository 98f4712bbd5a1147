package dev.weft.agent.testing;

import dev.weft.agent.cli.CommandText;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.RunningSettings;
import dev.weft.agent.diagnosis.PlaneFindings;
import dev.weft.agent.dns.ServerTrial;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.AlertControl;
import dev.weft.agent.http.view.AnswerText;
import dev.weft.agent.http.view.SettingsControl;
import dev.weft.agent.link.Links;
import dev.weft.agent.metrics.DiskMetrics;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.rendezvous.RendezvousControl;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.RulesControl;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.invite.RendezvousTicket;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.naming.DnsServers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An agent without a WireGuard interface that records the commands it receives. */
public final class FakeAgentNode implements AgentNode {
    private static final Path NOWHERE = Path.of("/nonexistent/weft");

    public volatile DomainConsent consent = DomainConsent.NONE;
    public volatile SettingsControl settings = new RunningSettings(
            new AgentPaths(NOWHERE, NOWHERE, NOWHERE), AgentConfigReader.read(NOWHERE, "node1"), () -> "node1");
    public final FakeControlPlane controlPlane = new FakeControlPlane();
    public volatile Runnable beforeRotation = () -> {};
    public volatile List<ServerTrial> trials = List.of();
    public final FakeRouting routing = new FakeRouting();
    public final FakePlanes planes = new FakePlanes();
    public final CountDownLatch stopped = new CountDownLatch(1);
    /** How often its status was requested. */
    public final AtomicInteger statusRequests = new AtomicInteger();

    public volatile RulesControl rules = new FakeRules();
    public volatile @Nullable Path stateFolder;
    public volatile boolean down;
    public volatile List<Service> services = List.of();
    public volatile List<String> failures = List.of();
    public volatile Map<PublicKey32, TunnelState> tunnels =
            Map.of(Samples.key(2), SamplePaths.direct(TunnelState.Status.UP));
    public volatile Map<NodeId, TunnelProbe> probes =
            Map.of(Samples.node(2), new TunnelProbe(OptionalLong.of(3), 0, OptionalInt.empty(), false));
    public volatile Set<NodeId> unreached = Set.of();
    public volatile List<Finding> findings = List.of();
    public volatile List<ExplanationJson.PeerChangeJson> peerChanges = List.of(new ExplanationJson.PeerChangeJson(
            "2026-01-02T03:04:09Z", "aaaaaaaa/3", "this machine recreated its WireGuard peer"));
    public volatile String version = "1.2.3";
    public volatile String interfaceProblem = "";
    public volatile @Nullable RuntimeException refusal;
    public volatile PlanJson plan = new PlanJson(List.of(), List.of());

    @Override
    public String version() {
        statusRequests.incrementAndGet();
        return version;
    }

    @Override
    public AnswerText text() {
        return new CommandText();
    }

    @Override
    public Optional<RendezvousControl> rendezvous() {
        return Optional.of(new RendezvousControl() {
            @Override
            public RendezvousTicket ticket(Invite invite, Rendezvous rendezvous) {
                return new RendezvousTicket(
                        PrivateKey32.fromBytes(new byte[PrivateKey32.BYTES]), rendezvous.bootstrap());
            }

            @Override
            public List<SearchJson> searches() {
                return List.of(new SearchJson("node2", true, "192.0.2.2:41821", 3));
            }
        });
    }

    @Override
    public Optional<AlertControl> alerts() {
        return Optional.of(new FakeAlerts());
    }

    @Override
    public Optional<Path> stateFile(String name) {
        return Optional.ofNullable(stateFolder).map(folder -> folder.resolve(name));
    }

    @Override
    public String interfaceName() {
        return "wg0";
    }

    @Override
    public String interfaceProblem() {
        return interfaceProblem;
    }

    @Override
    public FakeControlPlane controlPlane() {
        return controlPlane;
    }

    @Override
    public RoutingMachine routing() {
        return routing;
    }

    @Override
    public SettingsControl settings() {
        return settings;
    }

    @Override
    public PlaneControl planes() {
        return planes;
    }

    @Override
    public RulesControl rules() {
        return rules;
    }

    @Override
    public PlanJson plan() {
        return plan;
    }

    @Override
    public Links links(Snapshot snapshot) {
        return new Links(snapshot, true, tunnels, unreached, probes, Map.of());
    }

    @Override
    public Health health() {
        Health health = new Health();
        health.register((_, _) -> failures.stream().map(Code.AGENT_STUCK::found).toList());
        health.register((snapshot, status) -> PlaneFindings.of(snapshot, status, Path.of("none"), List::of));
        health.register((_, _) -> List.of(Code.INTERFACE_BROKEN.found(interfaceProblem)));
        health.register((_, _) -> findings);
        return health;
    }

    @Override
    public ManualSource.Outcome locate(Supplier<Optional<Member>> member, PublicEndpoint where) {
        List<Endpoint> announced = member.get().map(Member::controlEndpoints).orElse(List.of());
        return new ManualSource.Outcome(announced, announced);
    }

    @Override
    public List<ServerTrial> tryServers(DnsServers servers) {
        return trials;
    }

    @Override
    public RotationJson rotateKey() {
        beforeRotation.run();
        if (refusal != null) {
            throw refusal;
        }
        return new RotationJson(Samples.key(9).toString(), Samples.key(1).toString());
    }

    @Override
    public List<ExplanationJson.PeerChangeJson> peerChanges(NodeId member) {
        return peerChanges;
    }

    public List<Service> services() {
        return services;
    }

    @Override
    public synchronized void changeServices(UnaryOperator<List<Service>> change) {
        if (refusal != null) {
            throw refusal;
        }
        services = List.copyOf(change.apply(services));
    }

    @Override
    public List<String> failures() {
        return failures;
    }

    @Override
    public void writeMetrics(MetricsText text) {
        DiskMetrics.write(text, Path.of("."));
    }

    @Override
    public void down() {
        down = true;
    }

    @Override
    public void stop() {
        stopped.countDown();
    }

    @Override
    public DomainConsent consent() {
        return consent;
    }
}
