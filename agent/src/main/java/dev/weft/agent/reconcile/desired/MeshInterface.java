package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds the desired state of the mesh interface. One invalid record must not take the overlay down, so it is skipped
 * with a reason. If two members claim the same key or address, a present member wins over a dead one, and then the
 * lower id wins, so that all nodes agree.
 */
public final class MeshInterface {
    /** The keepalive interval for silent peers. After each keepalive, WireGuard retries every 5 s for 90 s. */
    static final int SEARCH_EVERY_SECONDS = 300;

    private static final PublicKey32 ZERO_KEY = PublicKey32.fromBytes(new byte[PublicKey32.BYTES]);

    private final View view;
    private final NodeId self;
    private final InterfaceConfig config;
    private final Set<NodeId> silent;
    private final Paths paths;
    private final SortedMap<PublicKey32, DesiredPeer> peers = new TreeMap<>();
    private final Set<IpPrefix> taken = new HashSet<>();
    private final List<String> skipped = new ArrayList<>();
    private final Map<NodeId, PublicKey32> keys = new HashMap<>();

    private MeshInterface(View view, NodeId self, InterfaceConfig config, Set<NodeId> silent, Paths paths) {
        this.view = view;
        this.self = self;
        this.config = config;
        this.silent = silent;
        this.paths = paths;
    }

    /** @param silent members whose agent and tunnel are both down */
    public static DesiredInterface of(View view, NodeId self, InterfaceConfig config, Set<NodeId> silent, Paths paths) {
        return new MeshInterface(view, self, config, silent, paths).build();
    }

    private DesiredInterface build() {
        SortedSet<IpPrefix> addresses = new TreeSet<>();
        // A dead member's agent is down or unreachable, but its tunnel may still work. This node may be declared dead
        // too, and soon refutes that.
        Optional<Member> own = view.member(self).filter(MemberNames::isCurrent);
        own.ifPresent(member -> {
            if (member.meshIp4() != null) {
                addresses.add(new IpPrefix(member.meshIp4(), view.ipv4Range().prefixLength()));
            }
            addresses.add(new IpPrefix(member.meshIp6(), Ipv6Range.PREFIX_LENGTH));
            taken.addAll(allowedIps(member));
        });
        // A node that left or was revoked has no peers either.
        if (own.isPresent()) {
            view.members().stream()
                    .filter(member -> !member.id().equals(self))
                    .filter(MemberNames::isCurrent)
                    // Until then its name is unknown, and with it the rules that apply to it.
                    .filter(Member::hasAnnounced)
                    .sorted(Comparator.comparing(
                                    (Member member) -> !member.status().isPresent())
                            .thenComparing(Member::id))
                    .forEach(this::add);
        }
        paths.reach().relays().forEach(this::relay);
        silent.forEach(this::silence);
        return new DesiredInterface(config, addresses, peers, skipped);
    }

    private void relay(NodeId member, NodeId relay) {
        PublicKey32 key = keys.get(member);
        if (key != null && keys.containsKey(relay) && !relay.equals(member)) {
            paths.ports()
                    .endpoint(relay, self, member)
                    .ifPresent(port -> peers.computeIfPresent(key, (same, peer) -> peer.withFirstEndpoint(port)));
        }
    }

    /**
     * Removes a silent member's addresses, so that programs fail immediately. Its peer stays and is probed
     * occasionally, unless this machine is metered. When its machine returns, it starts a handshake itself as soon as
     * it has something to send.
     */
    private void silence(NodeId member) {
        PublicKey32 key = keys.get(member);
        if (key != null) {
            boolean isMetered = view.member(self)
                    .filter(own -> Metered.isAnnounced(own.services()))
                    .isPresent();
            peers.computeIfPresent(
                    key,
                    (same, peer) -> new DesiredPeer(
                            key,
                            peer.label(),
                            new TreeSet<>(),
                            peer.endpoints(),
                            isMetered ? 0 : SEARCH_EVERY_SECONDS));
        }
    }

    private void add(Member member) {
        SortedSet<IpPrefix> allowedIps = allowedIps(member);
        String objection = objection(member, allowedIps);
        if (objection != null) {
            // Do not report dead members: nobody is waiting for them.
            if (member.status().isPresent()) {
                skipped.add(labelOf(member) + ": " + objection);
            }
            return;
        }
        taken.addAll(allowedIps);
        keys.put(member.id(), member.wireguardKey());
        peers.put(
                member.wireguardKey(),
                new DesiredPeer(
                        member.wireguardKey(),
                        member.name(),
                        allowedIps,
                        paths.order(member.endpoints()).stream()
                                // Only this node decides which tunnel runs inside another.
                                .filter(endpoint -> !RelayPorts.isInMesh(endpoint, view))
                                .toList(),
                        keepaliveSeconds(member)));
    }

    /** The label that identifies a skipped member to users. */
    public static String labelOf(Member member) {
        return member.name() + " (" + member.id().shortText() + ")";
    }

    /**
     * Keepalives are needed behind a NAT, to keep the mapping open, and for unreached peers, to keep trying a
     * handshake.
     */
    private int keepaliveSeconds(Member member) {
        boolean needed = paths.isBehindNat() || paths.unreached().contains(member.id());
        return config.keepaliveSeconds() != InterfaceConfig.KEEPALIVE_WHERE_NEEDED
                ? config.keepaliveSeconds()
                : needed ? InterfaceConfig.NEEDED_KEEPALIVE_SECONDS : 0;
    }

    private @Nullable String objection(Member member, SortedSet<IpPrefix> allowedIps) {
        PublicKey32 key = member.wireguardKey();
        if (key.equals(ZERO_KEY)) {
            return "its WireGuard key is empty";
        }
        if (key.equals(config.ownKey())) {
            return "it claims the WireGuard key of this node";
        }
        if (peers.containsKey(key)) {
            return "it claims the WireGuard key of another member";
        }
        if ((member.meshIp4() != null && !view.ipv4Range().contains(member.meshIp4()))
                || !view.ipv6Range().contains(member.meshIp6())) {
            return "its address is outside of the mesh";
        }
        // WireGuard would silently move the address from one peer to the other.
        return allowedIps.stream().anyMatch(taken::contains) ? "it claims the address of another member" : null;
    }

    private static SortedSet<IpPrefix> allowedIps(Member member) {
        SortedSet<IpPrefix> addresses = new TreeSet<>();
        if (member.meshIp4() != null) {
            addresses.add(IpPrefix.host(member.meshIp4()));
        }
        addresses.add(IpPrefix.host(member.meshIp6()));
        return addresses;
    }
}
