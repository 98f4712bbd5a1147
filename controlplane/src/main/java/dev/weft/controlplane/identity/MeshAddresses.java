package dev.weft.controlplane.identity;

import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/**
 * Assigns IPv4 mesh addresses.
 *
 * <p>Node n may hold candidate(n, 0), candidate(n, 1), …; an address belongs to the claimant with the earliest
 * admission (then the lower node id), and a later claimant takes its next candidate. Processing the claims in that
 * order gives the same result on every node, and a later claim never displaces an earlier one.
 */
public final class MeshAddresses {
    private static final byte[] DOMAIN = "weft-ipv4-candidate".getBytes(java.nio.charset.StandardCharsets.US_ASCII);

    /**
     * Caches the hash from which each node's first candidate is derived. Holds no more nodes than there were claims.
     */
    private final Map<NodeId, Long> firstNumbers = new HashMap<>();

    /**
     * A node's right to an address.
     *
     * @param node the claimant
     * @param admittedAt the hybrid time from which it counts as admitted
     * @param firstAttempt the number of the candidate at which its search begins
     */
    public record Claim(NodeId node, long admittedAt, int firstAttempt) {
        public Claim(NodeId node, long admittedAt) {
            this(node, admittedAt, 0);
        }

        /** The earlier admission first, then the lower node id. */
        public static final Comparator<Claim> ORDER =
                Comparator.comparingLong(Claim::admittedAt).thenComparing(Claim::node);
    }

    /** Gives every claim its address, as long as the range has any left. */
    public static Map<NodeId, Inet4Address> assign(Ipv4Range range, List<Claim> claims) {
        return new MeshAddresses().give(range, claims);
    }

    /** Like {@link #assign}, but caches hashes for later calls. */
    public Map<NodeId, Inet4Address> give(Ipv4Range range, List<Claim> claims) {
        return give(range, claims, (claim, attempt) -> {});
    }

    /**
     * The claims that earlier ones have displaced, each beginning at the candidate that it holds now. With these, no
     * address changes when earlier claims are removed.
     */
    public static List<Claim> displaced(Ipv4Range range, List<Claim> claims) {
        List<Claim> displaced = new ArrayList<>();
        new MeshAddresses().give(range, claims, (claim, attempt) -> {
            if (attempt > claim.firstAttempt()) {
                displaced.add(new Claim(claim.node(), claim.admittedAt(), attempt));
            }
        });
        return displaced;
    }

    private Map<NodeId, Inet4Address> give(Ipv4Range range, List<Claim> claims, ObjIntConsumer<Claim> granted) {
        Map<NodeId, Inet4Address> held = new HashMap<>();
        Set<Integer> taken = new HashSet<>();
        for (Claim claim : claims.stream().sorted(Claim.ORDER).toList()) {
            if (taken.size() >= range.capacity()) {
                break;
            }
            int attempt = claim.firstAttempt();
            int index = attempt == 0 ? first(range, claim.node()) : candidate(range, claim.node(), attempt);
            while (!taken.add(index)) {
                index = candidate(range, claim.node(), ++attempt);
            }
            held.put(claim.node(), range.assignable(index));
            granted.accept(claim, attempt);
        }
        if (firstNumbers.size() > claims.size()) {
            firstNumbers.keySet().retainAll(held.keySet());
        }
        return held;
    }

    private int first(Ipv4Range range, NodeId node) {
        long number = firstNumbers.computeIfAbsent(node, id -> number(id, 0));
        return (int) Long.remainderUnsigned(number, range.capacity());
    }

    /**
     * The node's candidate number {@code attempt}. Candidates are hashed for as many attempts as the range has
     * addresses, and sequential after that, so that a nearly full range is searched exhaustively.
     */
    static int candidate(Ipv4Range range, NodeId node, int attempt) {
        int capacity = range.capacity();
        int hashed = Math.min(attempt, capacity);
        long start = Long.remainderUnsigned(number(node, hashed), capacity);
        return (int) ((start + (attempt - hashed)) % capacity);
    }

    private static long number(NodeId node, int attempt) {
        byte[] hash = Hashes.sha256(
                DOMAIN, node.toBytes(), ByteBuffer.allocate(4).putInt(attempt).array());
        return ByteBuffer.wrap(hash).getLong();
    }
}
