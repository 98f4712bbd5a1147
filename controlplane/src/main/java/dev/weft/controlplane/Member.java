package dev.weft.controlplane;

import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * One node as the ledger describes it. The same ledger gives the same member on every node.
 *
 * @param id the node
 * @param name its display name; need not be unique
 * @param status its membership state
 * @param incarnation sequence number of its newest entry about itself; only grows
 * @param since time of the entry that put it into this status, by its author's clock; for display only
 * @param cause the entry that put it into this status
 * @param admin whether it may issue invites
 * @param meshIp4 its address inside the mesh; null only when the range has no address left
 * @param meshIp6 its address inside the mesh
 * @param wireguardKey its WireGuard public key
 * @param endpoints where its WireGuard may be reached, best first
 * @param controlEndpoints where its control plane may be reached, best first
 * @param services the services it offers, by name
 * @param forked whether it signed conflicting entries: its state was cloned or rolled back, or it is lying
 * @param inviter the issuer of the invite it joined with; null for the founder, or if not reported
 * @param terms the tags and the lifetime that its invite gave it
 */
public record Member(
        NodeId id,
        String name,
        MemberStatus status,
        long incarnation,
        Instant since,
        EntryRef cause,
        boolean admin,
        @org.jspecify.annotations.Nullable Inet4Address meshIp4,
        Inet6Address meshIp6,
        PublicKey32 wireguardKey,
        List<Endpoint> endpoints,
        List<Endpoint> controlEndpoints,
        List<Service> services,
        boolean forked,
        @org.jspecify.annotations.Nullable NodeId inviter,
        JoinTerms terms) {
    public Member {
        endpoints = List.copyOf(endpoints);
        controlEndpoints = List.copyOf(controlEndpoints);
        services = List.copyOf(services);
    }

    /** Returns a copy with the given status. */
    public Member withStatus(MemberStatus other) {
        return other == status ? this : with(other, admin, endpoints);
    }

    public Member withAdmin(boolean isAdmin) {
        return with(status, isAdmin, endpoints);
    }

    /** The keys and values that an embedded member has given itself, such as its role; empty if there are none. */
    public Map<String, String> metadata() {
        return services.stream()
                .filter(service -> service.name().equals(Service.METADATA))
                .findFirst()
                .map(Service::attributes)
                .orElse(Map.of());
    }

    /** Whether its own name is known. A newcomer goes by its short id until its first announcement. */
    public boolean hasAnnounced() {
        return incarnation > 1 || !name.equals(id.shortText());
    }

    /** Whether this is one of its two mesh addresses. */
    public boolean hasAddress(InetAddress address) {
        return address.equals(meshIp4) || address.equals(meshIp6);
    }

    /** Returns a copy with the given WireGuard endpoints. */
    public Member withEndpoints(List<Endpoint> others) {
        return with(status, admin, others);
    }

    private Member with(MemberStatus status, boolean admin, List<Endpoint> endpoints) {
        return new Member(
                id,
                name,
                status,
                incarnation,
                since,
                cause,
                admin,
                meshIp4,
                meshIp6,
                wireguardKey,
                endpoints,
                controlEndpoints,
                services,
                forked,
                inviter,
                terms);
    }
}
