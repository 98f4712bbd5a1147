package dev.weft.agent.rendezvous;

import dev.weft.agent.dht.DhtClient;
import dev.weft.agent.dht.DhtRequest;
import dev.weft.agent.dht.DhtResult;
import dev.weft.agent.os.LineFile;
import dev.weft.agent.path.Candidates;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The DHT behind one list of bootstrap nodes, and why it does not answer. */
final class DhtAccess {
    private static final List<BootstrapNode> PUBLIC = List.of(
            new BootstrapNode("dht.libtorrent.org", 25_401),
            new BootstrapNode("dht.transmissionbt.com", 6_881),
            new BootstrapNode("router.bt.ouinet.work", 6_881));

    private static final int MAX_ADDRESSES_PER_NAME = 2;

    /** Not every node reports the asker's endpoint, and lookups of one key keep meeting the same few nodes. */
    private static final int WANTED_REFLECTORS = 5;

    private static final int RANDOM_LOOKUPS = 2;

    private final List<BootstrapNode> chosen;
    private final Underlay underlay;
    private final RandomGenerator random = Entropy.secure();
    private final DhtClient client;
    private boolean hasResolved;
    private volatile String problem = "";

    /** Contacts nobody yet. */
    DhtAccess(
            List<BootstrapNode> chosen,
            Path stateFolder,
            Supplier<Snapshot> snapshot,
            Underlay underlay,
            Crypto crypto,
            Clock clock) {
        this.chosen = chosen;
        this.underlay = underlay;
        // With the bootstrap nodes in the header, a network that has left the public DHT never returns to it.
        LineFile file =
                new LineFile(stateFolder.resolve("dht-nodes"), "weft dht-nodes 1 " + BootstrapNode.texts(chosen));
        this.client = new DhtClient(
                this::resolve,
                address -> isInMesh(address, snapshot.get().view()),
                file,
                underlay,
                crypto,
                clock,
                random);
    }

    private static boolean isInMesh(InetAddress address, View view) {
        return !Candidates.isUsable(address, view)
                || view.facts().of(Offer.APPROVED).stream()
                        .map(Fact::value)
                        .anyMatch(offer -> !offer.key().equals(Offer.EXIT_KEY)
                                && offer.range().contains(address));
    }

    boolean isFor(List<BootstrapNode> bootstrap) {
        return chosen.equals(bootstrap);
    }

    List<Endpoint> reflectors() {
        return client.reflectors();
    }

    /** Empty unless the last requests have failed. */
    String problem() {
        return problem;
    }

    /** Blocks, and returns a result for each request, or none if the socket has failed. */
    List<DhtResult> run(List<DhtRequest> requests) {
        try {
            List<DhtResult> results = client.run(widened(requests)).subList(0, requests.size());
            String nodes = String.join(", ", BootstrapNode.texts(nodes()));
            if (results.stream().anyMatch(result -> result.answered() > 0)) {
                problem = "";
            } else if (hasResolved) {
                problem = "no node of the DHT answers (tried UDP " + nodes + ")";
            } else {
                problem = "no bootstrap node of the DHT resolves to an IPv4 address (tried " + nodes + ")";
            }
            return results;
        } catch (IOException e) {
            problem = "the agent cannot ask the DHT: " + e;
            return List.of();
        }
    }

    private List<DhtRequest> widened(List<DhtRequest> requests) {
        List<DhtRequest> all = new ArrayList<>(requests);
        if (problem.isEmpty() && reflectors().size() < WANTED_REFLECTORS) {
            for (int i = 0; i < RANDOM_LOOKUPS; i++) {
                byte[] key = new byte[PublicKey32.BYTES];
                random.nextBytes(key);
                all.add(DhtRequest.get(PublicKey32.fromBytes(key)));
            }
        }
        return all;
    }

    private List<BootstrapNode> nodes() {
        return chosen.isEmpty() ? PUBLIC : chosen;
    }

    private List<Endpoint> resolve() {
        List<Endpoint> endpoints = nodes().stream().flatMap(this::endpointsOf).toList();
        hasResolved = !endpoints.isEmpty();
        return endpoints;
    }

    private Stream<Endpoint> endpointsOf(BootstrapNode node) {
        try {
            return Stream.of(underlay.resolve(node.host()))
                    .filter(Inet4Address.class::isInstance)
                    .limit(MAX_ADDRESSES_PER_NAME)
                    .map(address -> new Endpoint(address, node.port()));
        } catch (UnknownHostException e) {
            return Stream.empty();
        }
    }
}
