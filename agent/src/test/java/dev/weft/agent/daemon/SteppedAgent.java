package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.announcement.OwnAddresses;
import dev.weft.agent.announcement.OwnAnnouncement;
import dev.weft.agent.cli.CommandText;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.diagnosis.Diagnosis;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.http.routing.RoutingMachine;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.AnswerText;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.link.Links;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.agent.reconcile.LocalSettings;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.SettingsRules;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.agent.testing.FakePlanes;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.SteppedPlane;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The parts of {@link AgentDaemon} that decide about access, wired the same way, but driven by a test. */
public final class SteppedAgent implements AgentNode {
    private final SteppedPlane plane;
    private final Health health = new Health();
    private final PlaneControl planes = new FakePlanes();
    private final Reconciler reconciler;
    private final OwnAnnouncement announcement;
    private final PublicKey32 key;
    private final RunningSettings running;
    private final DomainConsent consent;
    private volatile boolean isDown;

    public SteppedAgent(SteppedPlane plane, Machine machine, RunningSettings running) {
        this.plane = plane;
        this.running = running;
        if (running.isRestarting()) {
            running.beginAgain();
        }
        AgentConfig config = running.config();
        Path stateFolder = running.paths().stateFolder();
        consent = new DomainConsent(config.acceptDomains(), config.declineDomains());
        Path keyFile = stateFolder.resolve(IdentityKeys.FOLDER).resolve(IdentityKeys.WIREGUARD_FILE);
        key = new BouncyCastleCrypto().agreementPublicKey(IdentityKeys.read(keyFile));
        LocalSettings settings = new LocalSettings(
                stateFolder,
                new InterfaceConfig(config.interfaceName(), config.listenPort(), keyFile, 1_420, key, 25, false),
                config.controlPort(),
                config.guestPort(),
                new SettingsRules(config.rules(), stateFolder.resolve(SettingsRules.FILE)));
        reconciler = new Reconciler(machine, settings, health, Clock.system(), Reconciler.DEFAULT_POLL_MILLIS);
        FactsSource facts = new FactsSource(config, key).with(() -> {
            Map<String, String> attributes = new TreeMap<>(reconciler.status().attributes());
            attributes.put(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT));
            return attributes;
        });
        facts.mapping(PortMapping.NONE);
        announcement = new OwnAnnouncement(plane, facts, new OwnAddresses(machine, facts, () -> {}), reconciler);
        health.register((snapshot, status) -> {
            Diagnosis diagnosis = new Diagnosis(snapshot)
                    .controlPlane(status)
                    .unanswered(status, announcement::endpoints)
                    .add(Code.RULES_INEFFECTIVE, rules().warnings())
                    .add(Code.EXPECTATION_BROKEN, rules().brokenExpectations());
            diagnosis.members(List.of(), Set.of());
            AgentFindings.ofFiles(diagnosis, running);
            AgentFindings.ofRouting(diagnosis, snapshot, reconciler, links(snapshot));
            return diagnosis
                    .add(Stream.of(consent.undecided(snapshot.view()))
                            .filter(finding -> !finding.evidence().isEmpty())
                            .toList())
                    .findings();
        });
    }

    /** Whether a command has asked it to start again. */
    public boolean isRestarting() {
        return running.isRestarting();
    }

    @Override
    public RunningSettings settings() {
        return running;
    }

    @Override
    public Optional<Path> stateFile(String name) {
        return Optional.of(running.paths().stateFolder().resolve(name));
    }

    @Override
    public DomainConsent consent() {
        return consent;
    }

    public void start() {
        announcement.resume(plane.snapshot());
        plane.subscribe((snapshot, events) -> reconciler.view(snapshot));
        reconciler.passNow();
        plane.start(announcement.currentFacts());
    }

    /** Does what the daemon's threads do after a change. */
    public void catchUp() {
        plane.publish();
        if (!isDown) {
            reconciler.passNow();
            announcement.announceFacts().join();
            announcement.stateFacts();
        }
    }

    /** Brings the kernel up to date, and tells nobody. */
    public void reconcile() {
        if (!isDown) {
            reconciler.passNow();
        }
    }

    public PublicKey32 wireguardKey() {
        return key;
    }

    /** Whether a command has ended it. */
    public boolean isDown() {
        return isDown;
    }

    @Override
    public String version() {
        return Version.text();
    }

    @Override
    public AnswerText text() {
        return new CommandText();
    }

    @Override
    public String interfaceName() {
        return reconciler.settings().mesh().name();
    }

    @Override
    public String interfaceProblem() {
        return health.evidence(Code.INTERFACE_BROKEN);
    }

    @Override
    public SteppedPlane controlPlane() {
        return plane;
    }

    @Override
    public PlaneControl planes() {
        return planes;
    }

    @Override
    public SignedRulesControl rules() {
        return new SignedRulesControl(plane, reconciler, health);
    }

    @Override
    public RoutingMachine routing() {
        return new LocalRouting(reconciler, health, plane, this::links);
    }

    @Override
    public PlanJson plan() {
        return InterfaceJson.plan(reconciler.plan(), reconciler.status().skipped());
    }

    @Override
    public Links links(Snapshot snapshot) {
        return AgentFindings.links(this, snapshot, reconciler, false, Set.of());
    }

    @Override
    public CompletableFuture<RotationJson> rotateKey() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ManualSource.Outcome locate(Supplier<Optional<Member>> member, PublicEndpoint where)
            throws InterruptedException {
        return new ManualSource(plane, host -> new InetAddress[0], Clock.system()).locate(member, where);
    }

    @Override
    public List<Service> services() {
        return announcement.services();
    }

    @Override
    public CompletableFuture<Snapshot> announceServices(List<Service> services) {
        return announcement.announceServices(services);
    }

    @Override
    public Health health() {
        return health;
    }

    @Override
    public List<String> failures() {
        return List.of();
    }

    @Override
    public void down() {
        isDown = true;
        reconciler.tearDown();
    }

    /** It follows {@link #down}, on another thread, and the test ends the agent itself. */
    @Override
    public void stop() {}
}
