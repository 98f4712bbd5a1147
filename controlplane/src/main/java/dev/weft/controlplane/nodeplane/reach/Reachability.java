package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.delivery.AddressBook;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Message.Guests;
import dev.weft.controlplane.nodeplane.wire.Message.RelayAnswer;
import dev.weft.controlplane.nodeplane.wire.Message.RelayRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Sighted;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks how this node and its peers reach each other: observed addresses, relays where there is no direct path, and
 * the results of tunnel probes.
 */
public final class Reachability {
    private final CoreClock clock;
    private final AddressBook addresses;
    private final TunnelPaths tunnels;
    private final Sightings sightings;
    private final ObservedEndpoints observed;
    private final RelayChoice relays;
    private final TunnelProbes probes;
    private final Firewalls firewalls;
    private final DirectCalls calls;
    private final TunnelSurvey survey;
    private final GuestSurvey guests;
    private final Outbox outbox;
    /** The endpoints that this node announced. */
    private Set<Endpoint> announced = Set.of();

    /** The announced endpoints, without those observed by peers. */
    private Set<Endpoint> ownEndpoints = Set.of();

    /** The members whose tunnel was last reported as silent. */
    private SortedSet<NodeId> reportedSilent = new TreeSet<>();

    /** The members last reported as responding only over IPv4. */
    private SortedSet<NodeId> reportedIpv4Only = new TreeSet<>();

    /** The relays that the tunnels' probes went through. */
    private Map<NodeId, NodeId> probedRelays = Map.of();

    /** The packet limits that were last reported. */
    private SortedMap<NodeId, Integer> reportedLimits = new TreeMap<>();

    private boolean isRelay;
    private boolean running;

    public Reachability(
            CoreClock clock,
            AddressBook addresses,
            TunnelPaths tunnels,
            Sightings sightings,
            ObservedEndpoints observed,
            RelayChoice relays,
            TunnelProbes probes,
            Firewalls firewalls,
            DirectCalls calls,
            TunnelSurvey survey,
            GuestSurvey guests,
            Outbox outbox) {
        this.clock = clock;
        this.addresses = addresses;
        this.tunnels = tunnels;
        this.sightings = sightings;
        this.observed = observed;
        this.relays = relays;
        this.probes = probes;
        this.firewalls = firewalls;
        this.calls = calls;
        this.survey = survey;
        this.guests = guests;
        this.outbox = outbox;
    }

    public Reach reach() {
        return new Reach(
                observed.wireguard(),
                observed.control(),
                relays.chosen(),
                reportedSilent,
                reportedIpv4Only,
                reportedLimits,
                observed.sightings(),
                calls.signs());
    }

    public Map<NodeId, TunnelProbe> tunnelProbes() {
        return probes.results();
    }

    /** See {@link Firewalls#closedPorts}. */
    public SortedSet<NodeId> closedPorts() {
        return firewalls.closedPorts();
    }

    public TunnelSurvey survey() {
        return survey;
    }

    /** See {@link TunnelSurvey#poll}. */
    public Map<NodeId, TunnelReport> survey(NodeId self, Moment at) {
        clock.set(at);
        return running ? survey.poll(self, clock.millis()) : Map.of();
    }

    /** A member wants to know how this node reaches the others. */
    public void surveyed(NodeId sender) {
        if (running) {
            survey.requested(sender, clock.millis());
        }
    }

    public void answered(NodeId sender, Tunnels tunnels) {
        survey.answered(sender, tunnels, clock.millis());
    }

    public GuestSurvey guests() {
        return guests;
    }

    /** See {@link GuestSurvey#poll}. */
    public GuestSurvey.Known surveyGuests(boolean mayAsk, Moment at) {
        clock.set(at);
        return running ? guests.poll(mayAsk, clock.millis()) : GuestSurvey.Known.NOTHING;
    }

    /** A member wants to know which of this node's guests are connected. */
    public void askedAboutGuests(NodeId sender) {
        if (running) {
            guests.requested(sender, clock.millis());
        }
    }

    public void answered(NodeId sender, Guests answer) {
        guests.answered(sender, answer, clock.millis());
    }

    public void start() {
        running = true;
    }

    public void stop() {
        running = false;
        tunnels.see(DataPath.NONE);
        sightings.stop();
        observed.stop();
        relays.stop();
        probes.stop();
        firewalls.stop();
        reportedSilent = new TreeSet<>();
        reportedIpv4Only = new TreeSet<>();
    }

    /** Takes the data plane's current paths to the peers. */
    public void see(DataPath path) {
        if (running) {
            DataPath before = tunnels.path();
            tunnels.see(path);
            sightings.sessionsChanged(before.sessions());
            if (!isRelay) {
                observed.seeTunnels(path.sessions().values());
            }
            firewalls.tunnelsChanged(clock.millis());
            review();
            path.quiet().stream()
                    .filter(peer -> !before.quiet().contains(peer))
                    .forEach(peer -> probes.atOnce(peer, clock.millis()));
            path.quiet().forEach(peer -> probes.soon(peer, clock.millis()));
            before.quiet().stream()
                    .filter(peer -> !path.quiet().contains(peer))
                    .forEach(peer -> probes.answersAgain(peer, clock.millis()));
            reportProbeResults();
        }
    }

    /** Called when the members or their announcements have changed. */
    public void ledgerChanged() {
        if (running) {
            if (!tunnels.path().unreached().isEmpty()) {
                review();
            }
            probes.ledgerChanged(clock.millis());
        }
    }

    /** Records the facts that this node announces, which may include observed endpoints. */
    public void announces(LocalFacts facts) {
        Set<Endpoint> all = new HashSet<>(facts.endpoints());
        all.addAll(facts.controlEndpoints());
        Set<Endpoint> own = new HashSet<>(all);
        // A port mapping that comes or goes does not mean that the machine has moved.
        for (List<Endpoint> endpoints : List.of(facts.endpoints(), facts.controlEndpoints())) {
            own.removeIf(endpoint -> Sightings.isTranslated(endpoint, endpoints));
        }
        observed.wireguard().forEach(own::remove);
        observed.control().forEach(own::remove);
        if (!announced.isEmpty() && !own.equals(ownEndpoints)) {
            observed.moved(announced);
            // A peer behind a NAT cannot follow, and waiting for unanswered traffic would only delay the relay.
            tunnels.path().sessions().keySet().forEach(peer -> probes.soon(peer, clock.millis()));
        }
        ownEndpoints = own;
        observed.has(own);
        isRelay = facts.services().stream().anyMatch(service -> service.name().equals(Service.RELAY));
        // A machine may briefly have no address at all; keep the previous ones.
        announced = all.isEmpty() ? announced : all;
    }

    /** Records the source of a member's datagram. */
    public void heardFrom(NodeId sender, InetSocketAddress from) {
        calls.heardFrom(sender, from);
        if (addresses.heardFrom(sender, from, clock.millis())) {
            sightings.changed();
        }
        firewalls.heardFrom(sender, from, clock.millis());
        observed.heardFrom(sender, from.getAddress());
    }

    /** Records the source of a member's introduction. */
    public void introducedFrom(NodeId sender, InetSocketAddress from) {
        firewalls.introducedFrom(sender, from, clock.millis());
    }

    public void sighted(NodeId sender, Sighted sighted) {
        List<Endpoint> before = observed.sightings();
        observed.reported(sender, sighted).forEach(peer -> probes.atOnce(peer, clock.millis()));
        if (!before.equals(observed.sightings())) {
            outbox.viewChanged();
        }
    }

    public void requested(NodeId sender, RelayRequest request) {
        relays.requested(sender, request, clock.millis());
    }

    public void answered(NodeId sender, RelayAnswer answer) {
        relayed(relays.answered(sender, answer, clock.millis()));
        if (answer.granted() && !relays.isSearched(answer.other())) {
            // The other end finds no direct path, so the one seen from here may be dead.
            probes.soon(answer.other(), clock.millis());
        }
    }

    /** Handles an ack, which may belong to a tunnel probe. */
    public void acknowledged(NodeId sender, long probeId) {
        if (calls.acknowledged(sender, probeId, clock.millis())) {
            outbox.viewChanged();
        }
        probes.answered(sender, probeId, clock.millis());
        reportProbeResults();
    }

    public long nextWakeMillis() {
        return running
                ? Math.min(
                        Math.min(
                                Math.min(firewalls.nextWakeMillis(), calls.nextWakeMillis()),
                                Math.min(sightings.nextWakeMillis(), observed.nextWakeMillis())),
                        Math.min(relays.nextWakeMillis(), probes.nextWakeMillis()))
                : Long.MAX_VALUE;
    }

    public void wake(long now) {
        if (!running) {
            return;
        }
        sightings.wake(now);
        List<Endpoint> seen = observed.sightings();
        if (observed.wake(now)) {
            outbox.log("observed.changed", "wireguard", observed.wireguard(), "control", observed.control());
            outbox.viewChanged();
        } else if (!seen.equals(observed.sightings())) {
            outbox.viewChanged();
        }
        relayed(relays.wake(probes, now));
        probes.wake(now);
        firewalls.wake(now);
        if (calls.wake(now)) {
            outbox.viewChanged();
        }
        if (tunnels.reliesOn(firewalls.closedPorts())) {
            probeTunnels();
        }
        reportProbeResults();
    }

    private void reportProbeResults() {
        if (!probes.sizes().limits().equals(reportedLimits)) {
            reportedLimits = new TreeMap<>(probes.sizes().limits());
            outbox.log("packets.limited", "bytes", reportedLimits.toString());
            outbox.viewChanged();
        }
        if (!probes.silent().equals(reportedSilent)) {
            reportedSilent = new TreeSet<>(probes.silent());
            outbox.log("tunnels.silent", "members", reportedSilent.toString());
            outbox.viewChanged();
        }
        if (!firewalls.ipv4Only().equals(reportedIpv4Only)) {
            reportedIpv4Only = firewalls.ipv4Only();
            outbox.log("ipv6.silent", "members", reportedIpv4Only.toString());
            outbox.viewChanged();
        }
    }

    private void review() {
        relayed(relays.changed(clock.millis()));
        probeTunnels();
    }

    private void relayed(boolean changed) {
        if (changed) {
            outbox.log("relays.changed", "relays", relays.chosen().toString());
            outbox.viewChanged();
            tunnels.relayed(relays.chosen().keySet());
            calls.relayed(relays.chosen().keySet(), clock.millis());
            probedRelays.forEach((peer, before) -> {
                if (!before.equals(relays.chosen().getOrDefault(peer, before))) {
                    probes.restart(peer, clock.millis());
                }
            });
            probedRelays = relays.chosen();
            probeTunnels();
        }
    }

    private void probeTunnels() {
        probes.tunnels(tunnels.path().sessions().keySet(), clock.millis());
        // A session can outlast its relay's offer, and only probes tell whether it still works.
        probes.tunnels(tunnels.path().indirect(), clock.millis());
        probes.tunnels(relays.chosen().keySet(), clock.millis());
        probes.sizes().pathsChanged(relays.chosen(), clock.millis());
    }
}
