package dev.weft.bench.lab;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The ledger of a founder whose members have started and failed again and again. */
final class LongHistory {
    private static final String STORE = "ledger.db";
    private static final int MEMBERS = 50;
    private static final int ENTRIES_PER_CHECKPOINT = 500;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(1);
    private final List<Entry> entries = new ArrayList<>();
    private final Path state;
    private final NetworkId network;

    private LongHistory(Path state) {
        this.state = state;
        this.network = Enrolment.found(state, "history", Ipv4Range.DEFAULT);
    }

    /** Founds a network in the folder, and signs at least that many entries. */
    static LongHistory found(Path state, int count) {
        LongHistory history = new LongHistory(state);
        history.sign(count);
        return history;
    }

    /** Replaces the folder's store with this history. An agent prunes the longest ones, so each start needs this. */
    void store() throws IOException {
        for (String file : List.of(STORE, STORE + "-wal", STORE + "-shm")) {
            Files.deleteIfExists(state.resolve(file));
        }
        try (SqliteFeedStore store = open()) {
            store.append(entries, true);
        }
    }

    private SqliteFeedStore open() {
        return SqliteFeedStore.open(state.resolve(STORE), network, LedgerLimits.MAX_ENTRY_BYTES);
    }

    private void sign(int count) {
        try (SqliteFeedStore store = open()) {
            entries.addAll(store.load());
        }
        Writer founder = new Writer(IdentityKeys.load(state), entries.get(0));
        List<Writer> members = new ArrayList<>();
        while (members.size() < MEMBERS - 1) {
            members.add(admit(founder));
        }
        for (int turn = 0; entries.size() < count; turn++) {
            int index = turn % members.size();
            Entry start = members.get(index).announce(index + 2);
            Event.Incarnation life = new Event.Incarnation(start.author(), start.sequence(), start.shortHash());
            Writer witness = members.get((index + 1) % members.size());
            Entry suspicion = witness.write(new Event.Suspected(life, Event.Evidence.SILENT));
            witness.write(new Event.Dead(life, List.of(suspicion.ref())));
        }
    }

    private Writer admit(Writer founder) {
        PrivateKey32 inviteKey = PrivateKey32.random(random);
        long expiry = Deadline.now().plus(Duration.ofHours(1)).toEpochMilli();
        Invite invite = Invite.sign(
                crypto, founder.keys.signing(), network, crypto.signingPublicKey(inviteKey), false, expiry, 1);
        founder.write(new Event.InviteIssued(invite));
        Writer member = new Writer(IdentityKeys.random(random), null);
        PublicKey32 control = crypto.agreementPublicKey(member.keys.control());
        byte[] proof = crypto.sign(inviteKey, invite.admissionBytes(member.key, control, member.wireguardKey));
        member.write(new Event.Admission(invite, control, member.wireguardKey, proof));
        return member;
    }

    /** One member's feed. */
    private final class Writer {
        final IdentityKeys keys;
        final PublicKey32 key;
        final PublicKey32 wireguardKey;
        private @Nullable Entry head;
        private long checkpoint;

        Writer(IdentityKeys keys, @Nullable Entry head) {
            this.keys = keys;
            this.key = crypto.signingPublicKey(keys.signing());
            this.wireguardKey = crypto.agreementPublicKey(keys.wireguard());
            this.head = head;
        }

        Entry announce(int number) {
            // Nothing answers in this range, and a lab has no way out.
            String address = "192.0.2." + number;
            Entry start = write(new Event.Announced(
                    "member" + number,
                    wireguardKey,
                    List.of(Endpoint.parse(address + ":51820")),
                    List.of(Endpoint.parse(address + ":51821")),
                    List.of()));
            if (start.sequence() >= checkpoint + ENTRIES_PER_CHECKPOINT) {
                checkpoint = write(new Event.Checkpoint(List.of(start.sequence()), 0, 0))
                        .sequence();
            }
            return start;
        }

        Entry write(Event event) {
            Entry entry = Entry.sign(
                    crypto,
                    keys.signing(),
                    key,
                    head == null ? 1 : head.sequence() + 1,
                    head == null ? Entry.noPrevious() : head.hash(),
                    entries.getLast().time() + 1,
                    EventCodec.kind(event),
                    EventCodec.encode(event));
            head = entry;
            entries.add(entry);
            return entry;
        }
    }
}
