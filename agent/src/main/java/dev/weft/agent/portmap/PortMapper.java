package dev.weft.agent.portmap;

import dev.weft.agent.portmap.MappingProtocol.Answer;
import dev.weft.agent.portmap.MappingProtocol.Lease;
import dev.weft.agent.portmap.MappingProtocol.Refusal;
import dev.weft.agent.portmap.MappingProtocol.Request;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps both ports mapped on one router. It is given the time, and has no thread or socket of its own. */
final class PortMapper {
    /** The first wait before a router is asked again, or a doubted mapping is made anew. It doubles each time. */
    static final long FIRST_WAIT_MILLIS = 60_000;

    static final long MAX_WAIT_MILLIS = 3_600_000;

    /** Well within the lease, because a router that restarts forgets its mappings without a word. */
    static final long MAX_RENEW_MILLIS = 600_000;

    static final long MIN_RENEW_MILLIS = 10_000;

    private static final int FIRST_OUTER_PORT = 20_000;
    private static final int OUTER_PORTS = 12_000;
    private static final int NONCE_BYTES = 12;
    private static final long NEVER = Long.MAX_VALUE;

    private final RouterLink link;
    private final List<MappingProtocol> protocols;

    /** WireGuard's, then the agent's. */
    private final List<Request> requests;

    private @Nullable MappingProtocol holder;
    private PortMapping mapping = PortMapping.NONE;
    private long askAt = Long.MIN_VALUE;
    private long expiresAt;
    private long retryMillis = FIRST_WAIT_MILLIS;
    private long doubtedSince = NEVER;
    private long doubtMillis = FIRST_WAIT_MILLIS;

    /**
     * The nonce and the outer ports follow from the node's id, so a restarted agent finds its mappings without a file.
     * The outer ports differ from the inner ones, which a NAT may keep by itself: only then does a peer that sees one
     * prove the mapping.
     */
    PortMapper(RouterLink link, NodeId self, int listenPort, int controlPort) {
        this.link = link;
        protocols = List.of(new Pcp(link), new NatPmp(link), new Upnp(link));
        byte[] hash = Hashes.sha256("weft-port-mapping-1\0".getBytes(StandardCharsets.US_ASCII), self.toBytes());
        String nonce = HexFormat.of().formatHex(hash, 0, NONCE_BYTES);
        int outerPort = FIRST_OUTER_PORT + Math.floorMod(ByteBuffer.wrap(hash).getInt(NONCE_BYTES), OUTER_PORTS);
        requests = new ArrayList<>(
                List.of(new Request(listenPort, outerPort, nonce), new Request(controlPort, outerPort + 1, nonce)));
    }

    Gateway gateway() {
        return link.gateway();
    }

    /**
     * Does what is due, which may take some seconds.
     *
     * @param isDoubted whether a live member has no direct path to this machine, although a mapping should give it one
     */
    PortMapping step(boolean isDoubted, long nowMillis) {
        doubtedSince = isDoubted && holder != null ? Math.min(doubtedSince, nowMillis) : NEVER;
        if (doubtedSince != NEVER && nowMillis - doubtedSince >= doubtMillis) {
            // Some routers renew a mapping that forwards nothing, until it is deleted.
            release();
            doubtedSince = NEVER;
            doubtMillis = Math.min(MAX_WAIT_MILLIS, 2 * doubtMillis);
            askAt = nowMillis;
        }
        if (nowMillis >= askAt) {
            ask(nowMillis);
        }
        return mapping;
    }

    /** Deletes the mappings. */
    void release() {
        if (holder != null) {
            requests.forEach(holder::release);
        }
        holder = null;
        mapping = PortMapping.NONE;
    }

    private void ask(long nowMillis) {
        askAt = nowMillis + retryMillis;
        retryMillis = Math.min(MAX_WAIT_MILLIS, 2 * retryMillis);
        List<String> refusals = new ArrayList<>();
        for (MappingProtocol protocol : holder == null ? protocols : List.of(holder)) {
            List<Lease> leases = new ArrayList<>();
            for (int index = 0; index < requests.size() && leases.size() == index; index++) {
                Answer answer = protocol.map(requests.get(index)).orElse(null);
                if (answer instanceof Lease lease) {
                    leases.add(lease);
                    requests.set(index, requests.get(index).at(lease.outer().port()));
                } else if (answer instanceof Refusal refusal) {
                    refusals.add(protocol.name() + " (" + refusal.reason() + ")");
                }
            }
            if (leases.size() == requests.size()) {
                hold(protocol, leases.get(0), leases.get(1), nowMillis);
                return;
            }
            if (holder == null) {
                requests.subList(0, leases.size()).forEach(protocol::release);
            }
        }
        if (holder != null && refusals.isEmpty() && nowMillis < expiresAt) {
            // A renewal may simply have been lost.
            askAt = Math.min(askAt, expiresAt);
            return;
        }
        holder = null;
        mapping = PortMapping.failed(router()
                + (refusals.isEmpty()
                        ? " answers none of PCP, NAT-PMP and UPnP"
                        : " refuses to forward ports by " + String.join(", ", refusals)));
    }

    private void hold(MappingProtocol protocol, Lease wireguard, Lease control, long nowMillis) {
        holder = protocol;
        if (Gateway.isPrivate(wireguard.outer().address())) {
            release();
            String outer = wireguard.outer().address().getHostAddress();
            mapping = new PortMapping(
                    Optional.empty(), Optional.empty(), true, router() + " has the private outer address " + outer);
            return;
        }
        long leaseMillis = 1_000 * Math.min(wireguard.seconds(), control.seconds());
        expiresAt = nowMillis + leaseMillis;
        askAt = nowMillis + Math.max(MIN_RENEW_MILLIS, Math.min(MAX_RENEW_MILLIS, leaseMillis / 2));
        retryMillis = FIRST_WAIT_MILLIS;
        mapping = new PortMapping(
                Optional.of(wireguard.outer()),
                Optional.of(control.outer()),
                false,
                router() + " has mapped " + wireguard.outer() + " by " + protocol.name());
    }

    private String router() {
        return "the router " + gateway().address().getHostAddress();
    }
}
