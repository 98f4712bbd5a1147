package dev.weft.lab;

import dev.weft.agent.dht.DhtClient;
import dev.weft.agent.dht.DhtItem;
import dev.weft.agent.dht.DhtPing;
import dev.weft.agent.dht.DhtRequest;
import dev.weft.agent.dht.DhtResult;
import dev.weft.agent.os.LineFile;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A program for {@link DhtLabTest} that writes and reads items from inside a node, and prints what it finds. */
final class DhtUser {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();

    private DhtUser() {}

    /**
     * The arguments are the file of good nodes, the bootstrap node, and then sequence numbers to put, "get" or "ping".
     */
    public static void main(String[] arguments) throws IOException {
        Clock clock = Clock.system();
        DhtClient client = new DhtClient(
                () -> List.of(Endpoint.parse(arguments[1])),
                address -> false,
                new LineFile(Path.of(arguments[0]), "nodes"),
                Underlay.SYSTEM,
                CRYPTO,
                clock,
                Entropy.secure());
        Random random = new Random(1);
        List<PrivateKey32> keys = Stream.generate(() -> PrivateKey32.random(random))
                .limit(DhtClient.MAX_PARALLEL_REQUESTS)
                .toList();
        for (String step : List.of(arguments).subList(2, arguments.length)) {
            if (step.equals("ping")) {
                System.out.println("seen as " + ping(client.reflectors().get(0)));
                continue;
            }
            long startMillis = clock.monotonicMillis();
            List<DhtResult> results =
                    client.run(keys.stream().map(key -> request(step, key)).toList());
            System.out.printf(
                    "%s: found %s in %d ms%n",
                    step,
                    results.stream()
                            .map(result -> result.item().map(DhtItem::sequence).orElse(0L))
                            .distinct()
                            .toList(),
                    clock.monotonicMillis() - startMillis);
        }
    }

    private static DhtRequest request(String step, PrivateKey32 key) {
        return step.equals("get")
                ? DhtRequest.get(CRYPTO.signingPublicKey(key))
                : DhtRequest.put(DhtItem.sign(CRYPTO, key, Long.parseLong(step), new byte[DhtItem.MAX_VALUE_BYTES]));
    }

    private static Endpoint ping(Endpoint node) throws IOException {
        DhtPing ping = new DhtPing(Entropy.secure());
        try (DatagramSocket socket = new DatagramSocket(51820)) {
            socket.setSoTimeout(10_000);
            socket.send(new DatagramPacket(ping.query(), ping.query().length, node.toSocketAddress()));
            DatagramPacket reply = new DatagramPacket(new byte[1_500], 1_500);
            socket.receive(reply);
            return ping.outerEndpoint(Arrays.copyOf(reply.getData(), reply.getLength()))
                    .orElseThrow();
        }
    }
}
