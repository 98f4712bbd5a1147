package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/**
 * A large network whose members share one ledger. Thousands of ledgers would not fit in one process, and the traffic is
 * the same.
 */
public final class BenchNetwork implements LocalEntries {
    final Crypto crypto = new BouncyCastleCrypto();
    public final NetworkId network;
    final List<Author> authors = new ArrayList<>();
    private final Ledger ledger;

    public BenchNetwork(int size, long seed) {
        Random random = new Random(seed);
        Author founder = new Author(crypto, random);
        network = NetworkId.of(founder.found("bench", Ipv4Range.DEFAULT).wire());
        ledger = new Ledger(network, crypto, founder.id);
        PrivateKey32 key = PrivateKey32.random(random);
        Invite invite = founder.invite(network, key, false, Author.START_MILLIS + 1_000_000_000L, Invite.MAX_USES);
        add(founder, 1);
        for (int i = 2; i <= size; i++) {
            Author author = new Author(crypto, random);
            author.join(invite, key);
            add(author, i);
        }
    }

    private void add(Author author, int number) {
        author.announce("node" + number);
        take(author.feed);
        authors.add(author);
    }

    synchronized void take(List<Entry> entries) {
        entries.forEach(entry -> {
            ledger.offer(entry);
        });
    }

    @Override
    public synchronized <T> T read(Function<FeedSet, T> reader) {
        return reader.apply(ledger.feeds());
    }
}
