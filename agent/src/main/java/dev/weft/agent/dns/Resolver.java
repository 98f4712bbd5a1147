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

    /** A client, and the directory that was in force when its query came. */
    record Asker(Directory directory, InetAddress address, boolean isTcp) {}

    private final Quota<Share> waiting = new Quota<>(MAX_WAITING);
    final LookupLoop loop;

    Resolver(LookupLoop loop) {
        this.loop = loop;
    }

    /** @param respond is called once, with nothing if the message is no query */
    void answer(Asker asker, byte[] query, Consumer<Optional<byte[]>> respond) {
        Responder.Reply reply = reply(asker, query, asker.isTcp()).orElse(null);
        if (reply == null || !reply.tryUpstream()) {
            respond.accept(Optional.ofNullable(reply).map(Responder.Reply::bytes));
            return;
        }
        Consumer<byte[]> finish = response -> respond.accept(Optional.of(reply.fitting(response)));
        forward(asker, query, reply, response -> followAlias(asker, reply.handling(), response, finish));
    }

    private static Optional<Responder.Reply> reply(Asker asker, byte[] query, boolean isTcp) {
        Directory directory = asker.directory();
        return Responder.reply(
                query,
                directory.zoneFor(asker.address()),
                name -> directory.others().handling(asker.address(), name),
                isTcp);
    }

    /** Only once, and only to a name that the zone or the servers of a single domain answer for. */
    private void followAlias(Asker asker, Handling first, byte[] response, Consumer<byte[]> respond) {
        Alias alias = Alias.in(response).orElse(null);
        if (alias == null) {
            respond.accept(response);
            return;
        }
        byte[] query = alias.query();
        Responder.Reply reply = reply(asker, query, true).orElseThrow();
        Handling next = reply.handling();
        if (next.otherwise() == Handling.Action.ANSWER_FROM_ZONE) {
            respond.accept(alias.completedBy(reply.bytes()));
        } else if (next.otherwise() == Handling.Action.FAIL && !next.equals(first)) {
            forward(asker, query, reply, rest -> respond.accept(alias.completedBy(rest)));
        } else {
            respond.accept(response);
        }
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
