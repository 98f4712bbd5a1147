package dev.weft.agent.dht;

import dev.weft.controlplane.Endpoint;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** One ping, whose reply tells the outer endpoint of the socket that sent it (BEP 42). The caller has the socket. */
public final class DhtPing {
    private final int transaction;
    private final DhtId self;

    /** Takes a secure random source, so that only those who see the query can answer it. */
    public DhtPing(RandomGenerator random) {
        transaction = random.nextInt();
        self = DhtId.random(random);
    }

    /** The datagram for one of {@link DhtClient#reflectors}. It may be sent again. */
    public byte[] query() {
        return Krpc.query(transaction, self, "ping", Map.of());
    }

    /** The endpoint in a reply to this ping, or nothing for any other datagram. A node may lie, so ask several. */
    public Optional<Endpoint> outerEndpoint(byte[] datagram) {
        return Krpc.reply(datagram)
                .filter(reply -> reply.transaction() == transaction)
                .map(Krpc.Reply::seenAs);
    }
}
