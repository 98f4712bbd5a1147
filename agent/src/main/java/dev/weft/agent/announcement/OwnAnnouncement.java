package dev.weft.agent.announcement;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.hosts.AcceptedDomains;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.path.StandingWish;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.agent.reconcile.InterfaceStatus;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.routing.GatewayMoves;
import dev.weft.agent.routing.GuestMapping;
import dev.weft.agent.routing.GuestsKey;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.GatewayPlace;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this machine tells the other members about itself. */
public final class OwnAnnouncement {

    private static final Logger LOG = LoggerFactory.getLogger(OwnAnnouncement.class);

    private final FactsSource facts;
    private final Reconciler reconciler;
    private final Loops.Loop stating = Loops.ofProcess().open("facts");
    private final ControlPlane controlPlane;
    private final OwnAddresses addresses;
    private final Executor loop;
    private final Consumer<OwnState> publisher;
    private final GatewayMoves moves = new GatewayMoves();
    private final FaultStatements faults = new FaultStatements();
    private final InviteeStatements invitees =
            new InviteeStatements(Clock.system().monotonicMillis());

    private List<Service> services = List.of();

    private Reach reach = Reach.NONE;

    /**
     * What this agent has stated. It does not insist, or two copies of one disk would contradict each other without
     * end.
     */
    private @Nullable AcceptedDomains accepted;

    private boolean hasGivenNotice;

    public OwnAnnouncement(
            ControlPlane controlPlane,
            FactsSource facts,
            OwnAddresses addresses,
            Reconciler reconciler,
            Executor loop,
            Consumer<OwnState> publisher) {
        this.loop = loop;
        this.publisher = publisher;
        this.controlPlane = controlPlane;
        this.facts = facts;
        this.addresses = addresses;
        this.reconciler = reconciler;
    }

    /** Restores what the last run announced. Must precede the first pass, or a relay would lose its rules. */
    public void resume(Snapshot lastKnown) {
        services = announcedBefore(lastKnown);
        decideRelay(lastKnown, List.of(), true);
    }

    /** Records how others see this machine, and returns whether that changes the announcement. */
    public boolean see(Reach now) {
        Reach before = reach;
        reach = now;
        return !before.observed().equals(now.observed())
                || !before.observedControl().equals(now.observedControl())
                || !before.sightings().equals(now.sightings());
    }

    /** Returns once the services are announced. On a failure, the former ones stay. */
    public void changeServices(UnaryOperator<List<Service>> change) {
        if (hasGivenNotice) {
            throw new ControlPlaneException("the agent is stopping");
        }
        List<Service> before = services;
        services = List.copyOf(change.apply(before));
        try {
            Statements.await(announceFacts(), Surroundings.FOREVER);
        } catch (RuntimeException e) {
            services = before;
            throw e;
        }
    }

    /** The services that this node announced earlier; the ledger keeps them across restarts. */
    private static List<Service> announcedBefore(Snapshot snapshot) {
        return snapshot.view()
                .member(snapshot.self())
                .map(self -> self.services().stream()
                        .filter(service -> !OwnServices.FOLLOWING_SETTINGS.contains(service.name()))
                        .toList())
                .orElse(List.of());
    }

    /** @param isStarting whether this machine's addresses are still unknown */
    private void decideRelay(Snapshot snapshot, List<InetAddress> local, boolean isStarting) {
        boolean isOffered = DefaultRelay.ofThisMachine(facts.config())
                .isOffered(
                        snapshot,
                        local,
                        isStarting ? PortMapping.PENDING : facts.mapping(),
                        !isStarting && reconciler.status().attributes().containsKey(Service.MESH_RULES));
        facts.relaysByDefault(isOffered);
        reconciler.settings().relays(facts.isRelay());
    }

    public LocalFacts currentFacts() {
        List<InetAddress> local = addresses.now();
        facts.inherit(controlPlane.snapshot(), local);
        decideRelay(controlPlane.snapshot(), local, false);
        LocalFacts now = facts.facts(local, reach, services);
        publisher.accept(new OwnState(
                local, now.endpoints(), facts.mapping(), facts.isRelay(), facts.runsTwice(), facts.maxServices()));
        return now;
    }

    public CompletableFuture<Snapshot> announceFacts() {
        // A further announcement would end the notice.
        return hasGivenNotice
                ? CompletableFuture.completedFuture(controlPlane.snapshot())
                : controlPlane.announce(currentFacts());
    }

    /** Tells the members that the agent is about to stop on purpose. Nothing is announced afterwards. */
    public CompletableFuture<?> giveNotice(StopNotice.Purpose purpose) {
        hasGivenNotice = true;
        Snapshot snapshot = controlPlane.snapshot();
        if (snapshot.standing() != Snapshot.Standing.MEMBER
                || snapshot.view().members().size() < 2) {
            return CompletableFuture.completedFuture(snapshot);
        }
        long incarnation = snapshot.view().member(snapshot.self()).orElseThrow().incarnation();
        return controlPlane.governance().state(StopNotice.TOPIC, StopNotice.KEY, new StopNotice(purpose, incarnation));
    }

    /**
     * States what others must know of the data plane: the port and key for guests, which tunnels are standing, what it
     * cannot forward, and which members are in the networks that it routes.
     */
    public void stateFacts() {
        try {
            Snapshot snapshot = controlPlane.snapshot();
            InterfaceStatus status = reconciler.status();
            RoutingStatus routing = status.routing();
            if (routing == null || snapshot.standing() != Snapshot.Standing.MEMBER) {
                return;
            }
            stateWish(snapshot, status.wish());
            stateConsent(snapshot);
            GuestsKey guestsKey = reconciler.settings().guestsKey();
            guestsKey.stateStranded(snapshot, Clock.system().epochSeconds(), this::state);
            Gateway gateway = routing.gateway();
            // An owner writes a guest's file as soon as the gateway is announced, so the router's answer goes first.
            if (GuestMapping.announce(controlPlane, gateway != null, facts.mapping())
                    && !Gateway.of(snapshot.self(), snapshot.view()).equals(Optional.ofNullable(gateway))) {
                Statements.state(controlPlane, Gateway.TOPIC, Gateway.KEY, gateway);
            }
            faults.update(controlPlane, routing.faults(), Clock.system().epochSeconds());
            guestsKey.seal(snapshot, this::state);
            Resident.toState(routing.topology().residents(), snapshot.self(), snapshot.view())
                    .forEach((key, residents) -> Statements.state(
                            controlPlane, Resident.TOPIC, key, residents.isEmpty() ? null : residents));
            invitees.due(snapshot.self(), snapshot.view(), Clock.system().monotonicMillis())
                    .forEach((key, members) -> state(Invitees.TOPIC, key, members));
            moves.due(
                            snapshot,
                            reconciler.guestPeers(),
                            () -> Statements.await(controlPlane.ledger()).entries())
                    .ifPresent(place -> state(GatewayPlace.TOPIC, Gateway.KEY, place));
            stating.worked();
        } catch (RuntimeException e) {
            LOG.debug("cannot announce the data plane's facts yet", e);
            // A refusal, as on a full disk, has a finding of its own, and no restart would end it.
            if (!(e instanceof ControlPlaneException)) {
                stating.failed(e);
            }
        }
    }

    private <T> void state(Topic<T> topic, String key, T value) {
        Statements.state(controlPlane, topic, key, value);
    }

    private void stateConsent(Snapshot snapshot) {
        AgentConfig config = facts.config();
        AcceptedDomains now =
                AcceptedDomains.of(new DomainConsent(config.acceptDomains(), config.declineDomains()), snapshot.view());
        AcceptedDomains known = accepted != null
                ? accepted
                : snapshot.view()
                        .facts()
                        .statedBy(snapshot.self(), AcceptedDomains.TOPIC, AcceptedDomains.KEY)
                        .orElse(AcceptedDomains.NONE);
        if (!now.equals(known)) {
            controlPlane
                    .governance()
                    .state(AcceptedDomains.TOPIC, AcceptedDomains.KEY, now.equals(AcceptedDomains.NONE) ? null : now)
                    .thenRunAsync(() -> accepted = now, loop);
        }
    }

    private void stateWish(Snapshot snapshot, @Nullable StandingWish wish) {
        StandingWish stated = StandingWish.in(snapshot.view()).getOrDefault(snapshot.self(), StandingWish.NONE);
        if (wish != null && !wish.equals(stated)) {
            controlPlane
                    .governance()
                    .state(StandingWish.TOPIC, StandingWish.KEY, wish.equals(StandingWish.NONE) ? null : wish);
        }
    }
}
