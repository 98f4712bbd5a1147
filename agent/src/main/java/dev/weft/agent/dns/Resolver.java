package dev.weft.agent.dns;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Answers a query from the zone, or passes it on. It belongs to the thread of its loop. */
final class Resolver {
    /** A client alone gets 1,000 of them. */
    static final int MAX_WAITING = 1_500;

    /** @param servers so that the queries for a dead server leave room for the client's others */
    private record Share(InetAddress client, List<Handling.Server> servers) {}

    /** A message from a client, and the directory that was in force when it came. */
    record Asker(Directory directory, InetAddress address, boolean isTcp) {}

    private final Quota<Share> waiting = new Quota<>(MAX_WAITING);
    final LookupLoop loop;

    Resolver(LookupLoop loop) {
        this.loop = loop;
    }

    /** @param respond is called once, with nothing if the message is no query */
    void answer(Asker asker, byte[] query, Consumer<Optional<byte[]>> respond) {
        Optional<Responder.Reply> reply = reply(asker, query);
        if (reply.isEmpty() || !reply.get().tryUpstream()) {
            respond.accept(reply.map(Responder.Reply::bytes));
            return;
        }
        forward(
                asker,
                query,
                reply.get(),
                response -> respond.accept(Optional.of(reply.get().fitting(response))));
    }

    private static Optional<Responder.Reply> reply(Asker asker, byte[] query) {
        Directory directory = asker.directory();
        return Responder.reply(
                query, directory.zone(), name -> directory.others().handling(asker.address(), name), asker.isTcp());
    }

    private void forward(Asker asker, byte[] query, Responder.Reply reply, Consumer<byte[]> respond) {
        Lookup lookup = asker.directory().others().lookup(reply.handling(), query, asker.isTcp());
        Share share = new Share(asker.address(), reply.handling().servers());
        if (!waiting.take(share)) {
            respond.accept(reply.refusal());
            return;
        }
        loop.start(lookup, () -> {
            waiting.release(share);
            respond.accept(lookup.response().orElse(reply.bytes()));
        });
    }
}
