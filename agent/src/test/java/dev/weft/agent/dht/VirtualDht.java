package dev.weft.agent.dht;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/** Thousands of nodes in virtual time, for walks that are longer than a lab's. */
public final class VirtualDht {
    static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final int NODES = 3_000;
    private static final int HEADER_BYTES = 28;

    private record Delivery(long millis, Endpoint from, Krpc.Reply reply) {}

    private final Random random = new Random(1);
    private final Map<Endpoint, DhtNode> nodes = new LinkedHashMap<>();
    private final Set<Endpoint> silent = new HashSet<>();
    private final List<Endpoint> liars = new ArrayList<>();
    private final Map<Endpoint, List<DhtNode>> tables = new HashMap<>();
    private final Map<List<Object>, DhtItem> items = new HashMap<>();
    private final GoodNodes remembered = new GoodNodes();
    private final int roundTripMillis;

    final List<Endpoint> bootstrap = new ArrayList<>();
    long nowMillis;
    int queries;

    /** In both directions, with the headers of IP and UDP. */
    public long bytes;

    /** Every second id is bound to its address. Liars know each other, invent nodes, and store nothing. */
    public VirtualDht(int silentPercent, int lyingPercent, int roundTripMillis) {
        this.roundTripMillis = roundTripMillis;
        while (nodes.size() < NODES) {
            Endpoint endpoint = anywhere();
            nodes.put(endpoint, new DhtNode(random.nextBoolean() ? boundId(endpoint) : DhtId.random(random), endpoint));
            int draw = random.nextInt(100);
            if (bootstrap.size() < 3) {
                bootstrap.add(endpoint);
            } else if (draw < silentPercent) {
                silent.add(endpoint);
            } else if (draw < silentPercent + lyingPercent) {
                liars.add(endpoint);
            }
        }
    }

    /** Runs the request of a client that remembers the nodes of its earlier ones. */
    public DhtResult run(DhtRequest request) {
        return run(request, remembered, remembered.all().isEmpty() ? bootstrap : List.of());
    }

    DhtResult run(DhtRequest request, GoodNodes good, List<Endpoint> firstNodes) {
        PriorityQueue<Delivery> underway = new PriorityQueue<>(Comparator.comparingLong(Delivery::millis));
        Lookup.Context context = new Lookup.Context(CRYPTO, random, good, node -> true, (node, query) -> {
            queries++;
            bytes += HEADER_BYTES + query.length;
            if (nodes.containsKey(node) && !silent.contains(node)) {
                long millis = nowMillis + roundTripMillis / 2 + random.nextInt(roundTripMillis);
                Krpc.Reply reply = answer(nodes.get(node), request, Bencode.text(query));
                bytes += HEADER_BYTES + size(reply);
                underway.add(new Delivery(millis, node, reply));
            }
        });
        Lookup lookup = new Lookup(context, request, firstNodes, nowMillis);
        for (long dueMillis = lookup.advance(nowMillis); !lookup.isDone(); dueMillis = lookup.advance(nowMillis)) {
            assertThat(dueMillis - nowMillis).isBetween(1L, (long) Lookup.TIMEOUT_MILLIS);
            nowMillis = dueMillis;
            if (!underway.isEmpty() && underway.element().millis() <= dueMillis) {
                Delivery next = underway.remove();
                nowMillis = next.millis();
                lookup.receive(next.from(), next.reply(), nowMillis);
            }
        }
        return lookup.result();
    }

    private Krpc.Reply answer(DhtNode node, DhtRequest request, String query) {
        int transaction = ByteBuffer.wrap(Bencode.bytes(query)).getInt(query.lastIndexOf("1:y1:q") - Integer.BYTES);
        DhtId target = DhtId.of(request.key());
        if (liars.contains(node.endpoint())) {
            List<DhtNode> named = IntStream.range(0, Lookup.NEAREST)
                    .mapToObj(i -> i % 2 == 0 ? anywhere() : liars.get(random.nextInt(liars.size())))
                    .map(endpoint -> new DhtNode(nextTo(target, endpoint), endpoint))
                    .toList();
            return new Krpc.Reply(transaction, nextTo(target, node.endpoint()), null, named, "token", null);
        }
        if (query.contains("1:q3:put")) {
            assertThat(query).as("what pkarr's nodes require").contains("6:target20:" + Bencode.text(target.toBytes()));
            items.put(List.of(node, target), request.item());
            return new Krpc.Reply(transaction, node.id(), null, List.of(), null, null);
        }
        List<DhtNode> nearest = tables.computeIfAbsent(node.endpoint(), endpoint -> table(node)).stream()
                .sorted(Comparator.comparing(other -> other.id().distanceTo(target)))
                .limit(Lookup.NEAREST)
                .toList();
        return new Krpc.Reply(transaction, node.id(), null, nearest, "token", items.get(List.of(node, target)));
    }

    /** The length of the datagram by BEP 5, 42 and 44. */
    private static int size(Krpc.Reply reply) {
        DhtItem item = reply.item();
        Map<String, Object> body = new HashMap<>(item == null ? Map.of() : item.fields());
        body.put("id", new byte[20]);
        if (reply.token() != null) {
            body.putAll(Map.of(
                    "token", reply.token(), "nodes", new byte[26 * reply.nodes().size()]));
        }
        return Bencode.encode(Map.of("t", new byte[4], "y", "r", "v", new byte[4], "ip", new byte[6], "r", body))
                .length;
    }

    private List<DhtNode> table(DhtNode owner) {
        List<DhtNode> others = new ArrayList<>(nodes.values());
        Collections.shuffle(others, random);
        int[] bucketSizes = new int[DhtId.BYTES * Byte.SIZE + 1];
        return others.stream()
                .filter(other -> bucketSizes[other.id().distanceTo(owner.id()).bitLength()]++ < Lookup.NEAREST)
                .toList();
    }

    private static DhtId nextTo(DhtId target, Endpoint endpoint) {
        return new DhtId(
                target.number().xor(new BigInteger(1, endpoint.address().getAddress())));
    }

    private DhtId boundId(Endpoint endpoint) {
        CRC32C checksum = new CRC32C();
        int masked = ByteBuffer.wrap(endpoint.address().getAddress()).getInt() & 0x030f3fff;
        checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(masked).array());
        return new DhtId(BigInteger.valueOf(checksum.getValue()).shiftLeft(128));
    }

    private Endpoint anywhere() {
        byte[] address = new byte[4];
        random.nextBytes(address);
        return new Endpoint(AddressBytes.toAddress(address), 6881);
    }
}
