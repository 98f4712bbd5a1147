package dev.weft.agent.dns;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hosts.ConnectivityCheck;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.hosts.HostKeyPublisher;
import dev.weft.agent.hosts.HostsKeeper;
import dev.weft.agent.hosts.MachineNames;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.hosts.ResolvedLink;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.ContainerNetworks;
import dev.weft.agent.os.network.Link;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.ledger.plan.DomainPlan;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.Remedy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the hosts file, the SSH host keys, the resolver and its registration with systemd-resolved in step with the
 * network. One thread updates, removes and closes; any may ask.
 */
public final class NameService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NameService.class);

    private final HostsKeeper hosts;
    private final @Nullable MachineNames machine;
    private final HostKeyPublisher hostKey;
    private final ConnectivityCheck connectivity;
    private final String meshInterface;
    private final DnsSettings settings;
    private final Failover failover = new Failover(Clock.system());
    private final DnsServer server = new DnsServer(Clock.system());
    private final Supplier<List<Link>> links;
    private final ExitForwarder toExit = new ExitForwarder(Clock.system());
    private final Health.Part findings;
    private List<Finding> aboutServers = List.of();
    private boolean gone;

    /**
     * Starts nothing yet.
     *
     * @param machine null if names are disabled on this machine; guests are served all the same
     */
    public NameService(
            HostsKeeper hosts,
            @Nullable MachineNames machine,
            HostKeyPublisher hostKey,
            ConnectivityCheck connectivity,
            DnsSettings settings,
            String meshInterface,
            Supplier<List<Link>> links,
            Health health) {
        this.links = links;
        this.settings = settings;
        this.findings = health.register();
        this.hosts = hosts;
        this.machine = machine;
        this.hostKey = hostKey;
        this.connectivity = connectivity;
        this.meshInterface = meshInterface;
    }

    /** Called after every change, and every few seconds. */
    public void update(Snapshot snapshot, NameDuties duties) {
        hosts.update(snapshot, duties);
        if (gone) {
            return;
        }
        hostKey.update(snapshot);
        connectivity.update(settings.usesExit().getAsBoolean());
        if (machine != null) {
            machine.knownHosts().update(snapshot);
        }
        try {
            List<Link> all = links.get();
            serve(snapshot, duties, all);
            toExit.update(snapshot, duties, all);
        } catch (MachineException e) {
            LOG.debug("cannot read the mesh interface", e);
        }
        findings.set(currentFindings());
    }

    /** Asks each of these servers that a route leads to. Blocks for a few seconds at most. */
    public List<ServerTrial> tryServers(Snapshot snapshot, NameDuties duties, DnsServers fact) {
        List<Link> all = links.get();
        ServerChoice choice = choice(snapshot, duties, all);
        int index = meshLink(all).map(Link::index).orElse(0);
        List<Turn> turns = choice.servers(fact).stream()
                .filter(each -> each.via() != Handling.Via.NO_ROUTE)
                .map(each -> new Turn(each, DnsServers.PORT, index, Turn.WAIT_MILLIS))
                .toList();
        return ServerTrial.of(fact.domain(), turns, choice::isOnMachine, Clock.system());
    }

    private Optional<Link> meshLink(List<Link> all) {
        return all.stream().filter(each -> each.name().equals(meshInterface)).findFirst();
    }

    private ServerChoice choice(Snapshot snapshot, NameDuties duties, List<Link> all) {
        Stream<IpPrefix> addresses =
                all.stream().flatMap(each -> each.addresses().stream()).map(held -> IpPrefix.host(held.address()));
        return new ServerChoice(
                snapshot,
                duties,
                settings,
                Stream.concat(addresses, ContainerNetworks.ranges(all).stream()).toList());
    }

    private void serve(Snapshot snapshot, NameDuties duties, List<Link> all) {
        Link link = meshLink(all).orElse(null);
        List<InetAddress> own = snapshot.view().member(snapshot.self()).stream()
                .<InetAddress>flatMap(self -> Stream.of(self.meshIp4(), self.meshIp6()))
                .filter(address -> link != null
                        && link.addresses().stream().map(IpPrefix::address).anyMatch(held -> held.equals(address)))
                .toList();
        List<IpPrefix> containers = ContainerNetworks.ranges(all);
        ServerChoice choice = choice(snapshot, duties, all);
        int index = link == null ? 0 : link.index();

        Forwarder forwarder = new Forwarder(choice, failover, index, settings.usesExit(), duties.exit());
        boolean isMember = snapshot.standing() == Snapshot.Standing.MEMBER;
        server.serve(
                new Directory(snapshot, duties, containers, forwarder),
                own.stream()
                        .filter(address -> isMember)
                        .map(address -> new InetSocketAddress(address, NameDuties.DNS_PORT))
                        .toList());
        String network = snapshot.view().networkName();
        if (machine != null) {
            // A resolver that cannot listen must not take the machine's DNS with it.
            List<DomainName> domains = choice.domains().stream()
                    .filter(domain -> isMember
                            && (settings.isStrict()
                                    || server.problem().isEmpty()
                                    || (!domain.isRoot() && duties.exit() == null)))
                    .toList();
            machine.resolved()
                    .update(
                            own.isEmpty() || network.isEmpty()
                                    ? null
                                    : new ResolvedLink(index, own.get(0), network, false, domains),
                            duties.exit(),
                            settings.isStrict());
        }
        aboutServers = List.of(
                Code.DNS_SERVER_REFUSING.found(failover.refusals(choice)),
                failing(snapshot, choice),
                Code.DNS_SERVERS_UNUSED
                        .found(whyUnused(choice.forwardedDomains()))
                        .mendedBy(DomainConsent.declining(choice.forwardedDomains())));
    }

    /** The settings of a server are not blamed while the rules or a missing route keep this machine from it. */
    private Finding failing(Snapshot snapshot, ServerChoice choice) {
        String problem = failover.review(choice);
        Finding failing = Code.DNS_SERVER_FAILING
                .found(problem)
                .mendedBy(failover.hasSilent() ? Code.DNS_SERVER_FAILING.remedy() : Remedy.PERSON);
        if (problem.isEmpty()) {
            return failing;
        }
        Rulebook rules = new RulesInForce().at(snapshot.view(), Clock.system().epochSeconds() * 1_000, 0);
        return new DomainPlan(snapshot.view())
                .obstacleFor(snapshot.self(), choice.factsInUse(), rules)
                .map(Code.DNS_SERVER_CLOSED::found)
                .orElse(failing);
    }

    private String whyUnused(List<DomainName> domains) {
        if (domains.isEmpty() || obstacle().isEmpty()) {
            return "";
        }
        return obstacle() + ", so Weft cannot send this machine's queries to the network's DNS servers for "
                + domains.stream().map(domain -> "'" + domain + "'").collect(Collectors.joining(", "));
    }

    /** Why this machine's programs cannot be sent to the network's DNS servers; empty if they can. */
    public String obstacle() {
        return machine == null
                ? "hostsFile is \"off\""
                : machine.resolved().isAvailable() ? "" : "systemd-resolved does not run";
    }

    public DomainConsent consent() {
        return settings.consent();
    }

    /** Why the names are not in the hosts file, and the remedy; empty if they are there or are disabled. */
    public String problem() {
        return hosts.problem();
    }

    /** What keeps the resolver from answering this machine's programs, and SSH from knowing the members. */
    private List<Finding> currentFindings() {
        List<Finding> found = new ArrayList<>(List.of(
                Code.RESOLVER_PORT_TAKEN.found(server.problem()),
                Code.RESOLVER_PORT_TAKEN.found(toExit.problem()),
                Code.SSH_KEY_UNUSABLE.found(hostKey.problem())));
        found.add(hosts.unaccepted());
        found.addAll(hosts.unknownShortNames());
        found.addAll(aboutServers);
        if (machine != null) {
            found.add(Code.RESOLVER_UNREGISTERED.found(machine.resolved().problem()));
            found.add(Code.DNS_OVER_TLS_SUSPENDED.found(machine.resolved().lostTls()));
            found.add(Code.KNOWN_HOSTS_FAILED.found(machine.knownHosts().problem()));
        }
        return found;
    }

    /** Removes the names; later updates are ignored. systemd-resolved forgets the resolver with the interface. */
    public void remove(Snapshot snapshot) {
        gone = true;
        connectivity.update(false);
        if (machine != null) {
            machine.resolved().update(null, null, false);
            machine.knownHosts().remove(snapshot.view().network());
        }
        hosts.remove(snapshot);
        close();
    }

    /** Stops the resolver, and leaves the hosts file and the host keys as they are. */
    @Override
    public void close() {
        if (machine != null) {
            machine.resolved().stop();
        }
        server.close();
        toExit.close();
    }
}
