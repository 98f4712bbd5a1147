package dev.weft.agent.announcement;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.diagnosis.CloneWatch;
import dev.weft.agent.endpoint.NameLookups;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.surroundings.Surroundings;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the facts that this node announces, from the settings and the machine's current addresses. */
public final class FactsSource {
    private static final Logger LOG = LoggerFactory.getLogger(FactsSource.class);

    /** Attributes that must never displace a user's service, or make an announcement too large; the last goes first. */
    private static final List<String> OPTIONAL = List.of(
            Service.MESH_RULES,
            CloneWatch.ATTRIBUTE,
            Service.MESH_APPLIED,
            LostAddresses.ATTRIBUTE,
            Service.MESH_VERSION,
            Inbound.ATTRIBUTE);

    private final AgentConfig config;
    private PublicKey32 wireguardKey;
    private final SlowStart start;
    private boolean runsTwice;
    private boolean passesIpv6;
    private boolean relaysByDefault;
    private boolean inheritsReach;
    private final InheritedName inheritedName;
    private Optional<String> inheritedHost = Optional.empty();
    private String name;
    private PortMapping mapping;
    private boolean carriesIpv6 = true;
    private Set<InetAddress> inVpns = Set.of();

    public FactsSource(AgentConfig config, PublicKey32 wireguardKey) {
        this(config, wireguardKey, SlowStart.NONE, Surroundings.current()::resolve);
    }

    /** The attributes that this machine's control planes add to its mesh service. */
    private Supplier<Map<String, String>> planes = Map::of;

    public FactsSource(AgentConfig config, PublicKey32 wireguardKey, SlowStart start, NameLookups.Resolver resolver) {
        this.inheritedName = new InheritedName(resolver);
        this.config = config;
        this.name = config.name();
        this.start = start;
        this.mapping = config.mapsPorts() ? PortMapping.PENDING : PortMapping.NONE;
        this.wireguardKey = wireguardKey;
    }

    public FactsSource with(Supplier<Map<String, String>> ofPlanes) {
        planes = ofPlanes;
        return this;
    }

    public PublicKey32 key() {
        return wireguardKey;
    }

    public void useKey(PublicKey32 key) {
        wireguardKey = key;
    }

    /** Records whether another machine runs with the same keys; this is announced so that the admins learn of it. */
    public void runsTwice(boolean now) {
        runsTwice = now;
    }

    public boolean runsTwice() {
        return runsTwice;
    }

    public AgentConfig config() {
        return config;
    }

    public boolean isRelay() {
        return config.relay() || relaysByDefault;
    }

    /** Records the decision of {@link DefaultRelay}. */
    void relaysByDefault(boolean now) {
        if (now != relaysByDefault) {
            relaysByDefault = now;
            LOG.atInfo()
                    .addKeyValue("offered", now)
                    .addKeyValue("wayOut", "the setting 'relay' decides otherwise")
                    .log("relay.default");
        }
    }

    /**
     * Records what this machine has from a predecessor. It announces that name, so that the texts which quote its
     * entries use one that commands accept.
     */
    void inherit(Snapshot snapshot, List<InetAddress> localAddresses) {
        inheritedHost = config.publicEndpoint() == null ? inheritedName.in(snapshot, localAddresses) : Optional.empty();
        inheritsReach = InheritedReach.holds(snapshot, config.listenPort());
        name = snapshot.view().predecessorsOf(snapshot.self()).stream()
                .findAny()
                .map(Member::name)
                .orElse(config.name());
    }

    public void mapping(PortMapping now) {
        mapping = now;
    }

    public PortMapping mapping() {
        return mapping;
    }

    /** Records this machine's addresses in VPNs. A peer that sees it at one of them has not seen a NAT. */
    void inVpns(Set<InetAddress> now) {
        inVpns = now;
    }

    /** Records whether the kernel forwards IPv6; this is announced for the members that use this relay. */
    void passesIpv6(boolean now) {
        passesIpv6 = now;
    }

    /** Records whether the mesh interface has IPv6; its absence is announced so that others do not try it. */
    void carriesIpv6(boolean now) {
        if (now != carriesIpv6) {
            carriesIpv6 = now;
            if (now) {
                LOG.info("ipv6.back");
            } else {
                LOG.atWarn()
                        .addKeyValue("reason", "this machine has no IPv6, or it is switched off")
                        .addKeyValue("leftOut", "the IPv6 address of this machine in the mesh")
                        .addKeyValue("wayOut", "none is needed; or net.ipv6.conf.default.disable_ipv6 = 0")
                        .log("ipv6.missing");
            }
        }
    }

    /** The maximum number of services besides those derived from the settings. */
    public int maxServices() {
        return LocalFacts.MAX_SERVICES - ofSettings(0, Inbound.UNKNOWN).size();
    }

    /** @param optional how many of the {@link #OPTIONAL} attributes to announce */
    private List<Service> ofSettings(int optional, Inbound inbound) {
        List<Service> services = new ArrayList<>();
        if (config.metricsPort() != 0) {
            services.add(new Service(OwnServices.METRICS, config.metricsPort(), Map.of()));
        }
        if (isRelay()) {
            String passes = passesIpv6 ? Service.IPV4_AND_IPV6 : Service.IPV4_ONLY;
            services.add(new Service(Service.RELAY, config.listenPort(), Map.of(Service.RELAY_PASSES, passes)));
        }
        if (config.tcp() != null) {
            services.add(config.tcp().url().service());
        }
        PublicEndpoint outer =
                inheritedHost.map(host -> new PublicEndpoint(host, 0)).orElse(config.publicEndpoint());
        if (outer != null && outer.address().isEmpty()) {
            services.add(NamedEndpoint.service(
                    outer.host(), outer.wireguardPort(config.listenPort()), outer.controlPort(config.controlPort())));
        }
        Map<String, String> mesh = ofMesh();
        // Without any other attribute, it would cost a service of its own.
        if (!mesh.isEmpty() && inbound != Inbound.UNKNOWN) {
            mesh.put(Inbound.ATTRIBUTE, inbound.word());
        }
        OPTIONAL.subList(optional, OPTIONAL.size()).forEach(mesh::remove);
        for (int last = optional - 1; last >= 0 && mesh.size() > Service.MAX_ATTRIBUTES; last--) {
            mesh.remove(OPTIONAL.get(last));
        }
        if (!mesh.isEmpty()) {
            services.add(new Service(Service.MESH, config.listenPort(), mesh));
        }
        return services;
    }

    /** The attributes in which this node differs from what others assume. */
    private Map<String, String> ofMesh() {
        Map<String, String> mesh = new TreeMap<>(planes.get());
        long standstillMillis = start.standstillMillis();
        if (standstillMillis > 0) {
            mesh.put(Service.MESH_STANDSTILL, Long.toString(standstillMillis));
        }
        if (runsTwice) {
            mesh.put(CloneWatch.ATTRIBUTE, "yes");
        }
        if (config.metered()) {
            mesh.put(Metered.ATTRIBUTE, "yes");
        }
        if (!carriesIpv6) {
            mesh.put(Service.MESH_CARRIES, Service.IPV4_ONLY);
        }
        return mesh;
    }

    /**
     * Builds the facts.
     *
     * @param reach where others see this machine; announced unless it is one of the machine's own addresses
     */
    public LocalFacts facts(List<InetAddress> localAddresses, Reach reach, List<Service> services) {
        Inbound inbound = inbound(localAddresses, reach);
        for (int optional = OPTIONAL.size(); ; optional--) {
            // A relay that nobody asked for takes no room from the user's services.
            List<Service> all = Stream.concat(services.stream(), ofSettings(optional, inbound).stream())
                    .filter(service -> services.size() <= maxServices()
                            || config.relay()
                            || !service.name().equals(Service.RELAY))
                    .toList();
            LocalFacts facts = factsWith(localAddresses, reach, all);
            if (optional == 0 || (all.size() <= LocalFacts.MAX_SERVICES && NodePlane.fits(facts))) {
                return facts;
            }
        }
    }

    private Inbound inbound(List<InetAddress> localAddresses, Reach reach) {
        if (config.publicEndpoint() != null || !config.endpoints().isEmpty()) {
            return Inbound.CONFIGURED;
        } else if (DefaultRelay.isPublic(localAddresses, reach)) {
            return Inbound.PUBLIC;
        } else if (mapping.wireguard().isPresent()) {
            return Inbound.MAPPED;
        } else if (inheritsReach) {
            return Inbound.INHERITED;
        }
        // Whether a router admits IPv6 is not known.
        return localAddresses.stream().anyMatch(Inet4Address.class::isInstance) ? Inbound.CLOSED : Inbound.UNKNOWN;
    }

    private LocalFacts factsWith(List<InetAddress> localAddresses, Reach reach, List<Service> services) {
        List<InetAddress> announced = config.announceLocalAddresses() ? localAddresses : List.of();
        boolean isConfirmed = mapping.isConfirmedBy(reach.sightings());
        return new LocalFacts(
                name,
                wireguardKey,
                endpoints(
                        configured(config.endpoints(), outer -> outer.wireguardPort(config.listenPort())),
                        outside(PortMapping.beside(reach.observed(), mapping.wireguard(), isConfirmed), localAddresses),
                        announced,
                        config.listenPort()),
                endpoints(
                        configured(config.controlEndpoints(), outer -> outer.controlPort(config.controlPort())),
                        outside(
                                PortMapping.beside(reach.observedControl(), mapping.control(), isConfirmed),
                                localAddresses),
                        announced,
                        config.controlPort()),
                services.stream()
                        .sorted(Comparator.comparing(Service::name))
                        .limit(LocalFacts.MAX_SERVICES)
                        .toList());
    }

    private List<Endpoint> configured(List<Endpoint> listed, Function<PublicEndpoint, Integer> port) {
        return Stream.concat(
                        Stream.ofNullable(config.publicEndpoint())
                                .flatMap(outer ->
                                        outer
                                                .address()
                                                .map(address -> new Endpoint(address, port.apply(outer)))
                                                .stream()),
                        listed.stream())
                .toList();
    }

    private List<Endpoint> outside(List<Endpoint> observed, List<InetAddress> localAddresses) {
        return observed.stream()
                .filter(endpoint ->
                        !localAddresses.contains(endpoint.address()) && !inVpns.contains(endpoint.address()))
                .toList();
    }

    /**
     * Configured endpoints are the most reliable, so they come first. Local addresses come last: if the machine is
     * observed at another address, only its neighbours can use them. The observed endpoints and the best local address
     * always get a slot. The order is part of the protocol: the last endpoint has the real port.
     */
    private static List<Endpoint> endpoints(
            List<Endpoint> configured, List<Endpoint> observed, List<InetAddress> addresses, int port) {
        int slots = LocalFacts.MAX_ENDPOINTS - observed.size() - Math.min(1, addresses.size());
        return Stream.of(
                        configured.stream().limit(Math.max(0, slots)),
                        observed.stream(),
                        addresses.stream().map(address -> new Endpoint(address, port)))
                .flatMap(stream -> stream)
                .distinct()
                .limit(LocalFacts.MAX_ENDPOINTS)
                .toList();
    }
}
