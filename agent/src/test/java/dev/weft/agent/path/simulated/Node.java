package dev.weft.agent.path.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.StoredEntries;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.rules.MemberNames;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member's machine, and what its user can do to it. */
public final class Node {
    final Path folder;
    final AgentConfig config;
    final IdentityKeys keys;
    final Ledger ledger;
    List<Contact> contacts;
    PublicKey32 wireguardKey;
    Host host;
    int passes;

    /** Counts the events that break its connections over TCP. */
    int epoch;

    private final World world;
    private final List<String> changes = new ArrayList<>();
    private Agent agent;
    private Place place;
    private List<IpPrefix> addresses;

    /** @param token null to found the network */
    Node(World world, Path folder, String name, Place place, String settings, @Nullable InviteToken token)
            throws IOException {
        this.world = world;
        this.folder = Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        this.place = place;
        addresses = place.lease();
        config = AgentConfigReader.read(Files.writeString(folder.resolve("weft.toml"), settings), name);
        keys = IdentityKeys.random(world.random);
        wireguardKey = writeKey(keys.wireguard());
        host = boot();
        Entry first = token == null
                ? Enrolment.FirstEntry.genesis(
                        World.CRYPTO,
                        keys,
                        "home",
                        Ipv4Range.DEFAULT,
                        new byte[Event.Genesis.SALT_BYTES],
                        host.wallMillis())
                : Enrolment.FirstEntry.admission(World.CRYPTO, keys, token, host.wallMillis());
        ledger = new Ledger(
                token == null ? NetworkId.of(first.wire()) : token.invite().network(), World.CRYPTO, first.author());
        assertThat(StoredEntries.fill(ledger, List.of(first))).isEmpty();
        contacts = token == null ? List.of() : token.contacts();
        agent = new Agent(this);
        agent.start();
    }

    private Host boot() {
        Host booted = new Host(world);
        booted.plug(place, addresses);
        booted.observer = changes::add;
        return booted;
    }

    Path keyFile() {
        return folder.resolve(IdentityKeys.WIREGUARD_FILE);
    }

    private PublicKey32 writeKey(PrivateKey32 key) {
        IdentityKeys.write(keyFile(), key);
        return World.CRYPTO.agreementPublicKey(key);
    }

    NodeId id() {
        return ledger.self();
    }

    InviteToken invite(@Nullable Node replaced) {
        NodeCore core = agent.core;
        Duration validity = Duration.ofHours(1);
        String token = replaced == null
                ? core.invite(new InviteRequest(validity, 1, false), agent.now())
                : core.invite(
                        validity,
                        Role.MEMBER,
                        replaced.id(),
                        core.planner(agent.now()).plan(new TrustChange.Replace(new TrustChange.Revoke(replaced.id()))),
                        agent.now());
        agent.onCore(sends -> {});
        return Enrolment.read(token);
    }

    /** As {@code weft join} does on a member. */
    public void takeTokenOf(Node admin) {
        contacts = admin.invite(null).contacts();
    }

    public PublicKey32 key() {
        return wireguardKey;
    }

    public Place place() {
        return place;
    }

    public boolean isAwake() {
        return !agent.isFrozen;
    }

    /** Leaves all networks for this one. */
    public void moveTo(Place next) {
        epoch++;
        host.unplug(any -> true);
        place = next;
        addresses = next.lease();
        host.plug(place, addresses);
    }

    /** Adds a second uplink, which the routes prefer. */
    public void plug(Place second) {
        host.plug(second, second.lease());
    }

    public void unplug(Place second) {
        host.unplug(second::equals);
    }

    /** Another VPN joins the two until either reboots, and leads from here to the other's address in its LAN. */
    public void shareVpnWith(Node other) {
        host.routeByVpn(other.host.startVpn(), other.host);
        other.host.routeByVpn(host.startVpn(), host);
        other.addresses.stream()
                .map(IpPrefix::address)
                .filter(InetAddress::isSiteLocalAddress)
                .forEach(lan -> host.routeByVpn(lan, other.host));
    }

    public boolean isInVpnTo(Node other) {
        return endpointOf(other).flatMap(at -> host.byVpn(at.address())).isPresent();
    }

    /** The addresses that it announces for its two ports. */
    public Set<String> announced() {
        return agent.snapshot().view().member(id()).stream()
                .flatMap(self -> Stream.concat(self.endpoints().stream(), self.controlEndpoints().stream()))
                .map(at -> at.address().getHostAddress())
                .collect(Collectors.toSet());
    }

    public void sleep() {
        epoch++;
        agent.isFrozen = true;
        host.suspend();
    }

    public void wake() {
        host.resume();
        host.plug(place, addresses);
        agent.thaw();
    }

    public void killAgent() {
        epoch++;
        agent.isFrozen = true;
        host.agent = null;
    }

    public void stopAgent() {
        agent.reconciler.close();
        killAgent();
    }

    public void startAgent() {
        world.acting = toString();
        agent = new Agent(this);
        agent.start();
    }

    public void cutPower() {
        killAgent();
        host.cutPower();
    }

    public void powerOn() {
        host = boot();
        startAgent();
    }

    public void rotateKey() {
        wireguardKey = writeKey(IdentityKeys.random(world.random).wireguard());
        agent.useKey(wireguardKey);
    }

    /** As {@code weft locate} does, with the name and the address of that machine. */
    public void locate(Node other) {
        agent.snapshot().view().members().stream()
                .filter(member -> MemberNames.isCurrent(member) && member.name().equals(other.toString()))
                .forEach(member ->
                        agent.locate(member.id(), other.addresses.get(0).address()));
    }

    public void setClock(Duration ahead) {
        host.clockAheadMillis = ahead.toMillis();
    }

    /** Its firewall drops in silence what comes for a closed port. */
    public void dropProbes() {
        host.sendsIcmp = false;
    }

    public void dropForwarded() {
        host.forwards = false;
    }

    /** Sends one echo request, and returns false if that fails at once. */
    public boolean ping(Node other, Runnable answered) {
        return other.host.meshAddresses().stream()
                .findFirst()
                .filter(address -> host.ping(address.address(), answered))
                .isPresent();
    }

    /** Where WireGuard sends the packets for that member, whatever the agent says. */
    public Optional<Endpoint> endpointOf(Node other) {
        return host.wireguard.endpointOf(other.wireguardKey);
    }

    public boolean isRelayedTo(Node other) {
        return endpointOf(other)
                .filter(at -> at.address() instanceof Inet4Address ipv4 && Ipv4Range.DEFAULT.contains(ipv4))
                .isPresent();
    }

    public TunnelState tunnelTo(Node other) {
        return agent.reconciler.tunnels().getOrDefault(other.wireguardKey, TunnelState.unknown());
    }

    /** In its row of the other members' maps. */
    public boolean tellsOfARelayTo(Node other) {
        TunnelReport own = agent.core.reachability().survey(id(), agent.now()).get(id());
        return own != null && own.relays().containsKey(other.id());
    }

    public boolean shows(Node other, MemberStatus status) {
        return agent.snapshot()
                .view()
                .member(other.id())
                .filter(member -> member.status() == status)
                .isPresent();
    }

    public FakeKernel kernel() {
        return host;
    }

    /** What {@code weft plan} prints. */
    public List<String> plan() {
        return agent.reconciler.plan().describe();
    }

    /** The changes to its kernel since the last call. */
    public List<String> takeChanges() {
        List<String> taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    /** How many passes its agents have made, the regular polls included. */
    public int passes() {
        return passes;
    }

    @Override
    public String toString() {
        return config.name();
    }
}
