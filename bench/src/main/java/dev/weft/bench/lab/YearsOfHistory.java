package dev.weft.bench.lab;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.plan.Planner;
import dev.weft.controlplane.ledger.plan.RolePlan;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import dev.weft.controlplane.routing.Guest;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The founder's state folder after years of use. Each half year adds 10 members, 30 revoked machines and 2 former
 * owners. Each day, the second owner signs new rules, a tenth of the members restart, and the founder forgets two
 * runners. Checkpoints and pruning follow an agent's policy, except that all entries of a revoked machine count.
 */
final class YearsOfHistory {
    private static final String STORE = "ledger.db";
    private static final int DAYS_PER_HALF_YEAR = 180;
    private static final int DAYS_PER_OWNER = 90;
    private static final int DAYS_PER_MEMBER = 18;
    private static final int DAYS_PER_REVOCATION = 6;
    private static final int DAYS_PER_FACT = 36;
    private static final int DAYS_PER_RUNNERS_INVITE = 30;
    private static final int DAYS_PER_PRUNING = 3;
    private static final int RUNNERS_PER_DAY = 2;
    private static final int ENTRIES_PER_REVOKED = 100;
    private static final int MEMBERS_PER_RESTART = 10;
    private static final int MIN_CHECKPOINT_ENTRIES = 20;
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(1);
    private final Path state;
    private final Ledger ledger;
    private final Writer founder;
    private final List<Writer> members = new ArrayList<>();
    private Writer owner;
    private @Nullable Token runners;
    private long wallMillis;
    private int machines;

    private record Token(Invite invite, PrivateKey32 key) {}

    private YearsOfHistory(Path state, int days) throws IOException {
        this.state = state;
        wallMillis = Deadline.now().toEpochMilli() - (days + 1) * DAY_MILLIS;
        // Enrolment dates the genesis today, so only its keys are used.
        NetworkId unused = Enrolment.found(state, "history", Ipv4Range.DEFAULT);
        founder = new Writer("founder", IdentityKeys.load(state));
        byte[] salt = RecoveryKeys.salt(founder.key, crypto.signingPublicKey(PrivateKey32.random(random)));
        Entry genesis =
                Enrolment.FirstEntry.genesis(crypto, founder.keys, "history", Ipv4Range.DEFAULT, salt, wallMillis);
        NetworkId network = NetworkId.of(genesis.wire());
        Path file = state.resolve("network.json");
        Files.writeString(file, Files.readString(file).replace(unused.toString(), network.toString()));
        ledger = new Ledger(network, NonVerifyingCrypto.CRYPTO, genesis.author());
        founder.take(genesis);
        founder.announce();
        owner = founder;
    }

    /** Founds a network in the folder, and signs its history up to yesterday. */
    static YearsOfHistory found(Path state, int halfYears) throws IOException {
        int days = halfYears * DAYS_PER_HALF_YEAR;
        YearsOfHistory history = new YearsOfHistory(state, days);
        history.appointOwner();
        for (int day = 0; day < days; day++) {
            history.live(day);
        }
        return history;
    }

    /** A plain member's name. */
    String member() {
        return members.get(0).name;
    }

    /** The name of the owner beside the founder. */
    String owner() {
        return owner.name;
    }

    int entries() {
        return ledger.feeds().held().size();
    }

    /** Replaces the folder's store with this history. */
    void store() throws IOException {
        for (String file : List.of(STORE, STORE + "-wal", STORE + "-shm")) {
            Files.deleteIfExists(state.resolve(file));
        }
        FeedSet feeds = ledger.feeds();
        try (SqliteFeedStore store =
                SqliteFeedStore.open(state.resolve(STORE), ledger.network(), LedgerLimits.MAX_ENTRY_BYTES)) {
            store.write(
                    feeds.held(),
                    feeds.authors().stream()
                            .map(author -> feeds.remains(author, 1))
                            .toList(),
                    true);
        }
    }

    private void live(int day) {
        wallMillis += DAY_MILLIS;
        if (day % DAYS_PER_OWNER == DAYS_PER_OWNER / 2) {
            Writer former = owner;
            appointOwner();
            revoke(founder, former);
        }
        if (day % DAYS_PER_MEMBER == 0) {
            members.add(join("member", invite(owner, 1, JoinTerms.NONE)));
        }
        if (day % DAYS_PER_REVOCATION == 0) {
            Writer machine = join("retired", invite(owner, 1, JoinTerms.NONE));
            while (ledger.feeds().heldCount(machine.id) < ENTRIES_PER_REVOKED) {
                machine.announce();
                machine.outlive(anyMember());
            }
            revoke(owner, machine);
        }
        if (day % DAYS_PER_FACT == 0) {
            stateFacts(day / DAYS_PER_FACT + 1);
        }
        signRules(day);
        runJobs(day);
        for (int restarts = 0; restarts <= members.size() / MEMBERS_PER_RESTART; restarts++) {
            (restarts == 0 ? owner : anyMember()).outlive(anyMember());
        }
        List.of(founder, owner).forEach(Writer::checkpointIfDue);
        members.forEach(Writer::checkpointIfDue);
        if ((day + 1) % DAYS_PER_PRUNING == 0) {
            ledger.prune(wallMillis, RetentionConfig.DEFAULT.retentionMillis());
        }
    }

    private Writer anyMember() {
        return members.get(random.nextInt(members.size()));
    }

    private void appointOwner() {
        owner = join("owner", invite(founder, 1, JoinTerms.NONE));
        founder.write(RolePlan.roleSet(ledger, owner.id, Role.OWNER, wallMillis));
        owner.write(new Event.RoleTaken(ledger.rights().toTakeUp(owner.id, Long.MAX_VALUE)));
    }

    private void revoke(Writer signer, Writer target) {
        Revocation.upTo(ledger, target.id, ledger.feeds().headSequence(target.id))
                .forEach(signer::write);
    }

    private void stateFacts(int number) {
        PublicKey32 key = crypto.agreementPublicKey(PrivateKey32.random(random));
        Guest guest = new Guest("guest" + number, key, number, members.get(0).id, null, List.of(), false);
        NamedHost host = new NamedHost("host" + number, GivenNames.addresses(List.of("10.1.0." + number)));
        for (TrustChange fact : List.of(
                new TrustChange.State<>(Guest.TOPIC, guest.name(), guest),
                new TrustChange.State<>(GivenNames.TOPIC, host.name(), host))) {
            new Planner(ledger, crypto, wallMillis).plan(fact).events().forEach(founder::write);
        }
    }

    /** A line for each of up to ten members. */
    private void signRules(int day) {
        String text = members.stream()
                .limit(10)
                .map(member -> "allow all to " + member.id + " port " + (1_024 + day) + "\n")
                .collect(Collectors.joining());
        RulesText.split(ledger.publishedRules().asNetworkRules(owner.id, text, List.of()), 0)
                .forEach(owner::write);
    }

    private void runJobs(int day) {
        if (day % DAYS_PER_RUNNERS_INVITE == 0) {
            runners = invite(founder, RUNNERS_PER_DAY * DAYS_PER_RUNNERS_INVITE + 1, new JoinTerms(List.of(), 600));
        }
        Token token = Objects.requireNonNull(runners);
        Set<Event.Gone> gone = new HashSet<>();
        while (gone.size() < RUNNERS_PER_DAY) {
            Writer runner = join("runner", token);
            runner.write(new Event.Left());
            gone.add(new Event.Gone(runner.id, ForgettingCodec.inviteOf(token.invite.inviteKey())));
        }
        // As the sweeper does it: a full list repeats the shorter ones.
        Set<Event.Gone> all = new HashSet<>(ledger.tombstones().loose());
        all.addAll(gone);
        for (Event.Forgotten list : ForgettingCodec.lists(all)) {
            List<Event.Gone> named = list.members().stream()
                    .filter(each -> ForgettingCodec.isFull(list) || gone.contains(each))
                    .toList();
            if (!named.isEmpty()) {
                founder.write(new Event.Forgotten(named));
            }
        }
        ledger.takeForgotten();
    }

    private Token invite(Writer issuer, int uses, JoinTerms terms) {
        PrivateKey32 key = PrivateKey32.random(random);
        long expiry = wallMillis + (DAYS_PER_RUNNERS_INVITE + 1) * DAY_MILLIS;
        Invite invite = Invite.sign(
                        crypto,
                        issuer.keys.signing(),
                        ledger.network(),
                        crypto.signingPublicKey(key),
                        false,
                        expiry,
                        uses)
                .signedWith(terms, crypto, issuer.keys.signing());
        issuer.write(new Event.InviteIssued(invite));
        return new Token(invite, key);
    }

    private Writer join(String kind, Token token) {
        Writer machine = new Writer(kind + ++machines, IdentityKeys.random(random));
        PublicKey32 control = crypto.agreementPublicKey(machine.keys.control());
        byte[] proof = crypto.sign(token.key, token.invite.admissionBytes(machine.key, control, machine.wireguardKey));
        machine.write(new Event.Admission(token.invite, control, machine.wireguardKey, proof));
        machine.announce();
        return machine;
    }

    /** One machine's feed. */
    private final class Writer {
        final String name;
        final IdentityKeys keys;
        final PublicKey32 key;
        final NodeId id;
        final PublicKey32 wireguardKey;

        // Nothing answers in this range, and a lab has no way out.
        private final String address = "192.0.2." + (2 + random.nextInt(250));
        private @Nullable Entry head;

        Writer(String name, IdentityKeys keys) {
            this.name = name;
            this.keys = keys;
            this.key = crypto.signingPublicKey(keys.signing());
            this.id = NodeId.of(key);
            this.wireguardKey = crypto.agreementPublicKey(keys.wireguard());
        }

        void announce() {
            Map<String, String> attributes = Map.of(
                    FeatureLevel.ATTRIBUTE,
                    String.valueOf(FeatureLevel.CURRENT),
                    Service.MESH_RULES,
                    Service.RULES_ENFORCED);
            write(new Event.Announced(
                    name,
                    wireguardKey,
                    List.of(Endpoint.parse(address + ":51820")),
                    List.of(Endpoint.parse(address + ":51821")),
                    List.of(new Service(Service.MESH, 51_821, attributes))));
        }

        /** Declares the other dead, which then comes back. */
        void outlive(Writer other) {
            Event.Incarnation life = ledger.record(other.id).orElseThrow().incarnation();
            Entry suspicion = write(new Event.Suspected(life, Event.Evidence.SILENT));
            write(new Event.Dead(life, List.of(suspicion.ref())));
            other.announce();
        }

        void checkpointIfDue() {
            FeedSet feeds = ledger.feeds();
            int share = LedgerLimits.MAX_PAST_ENTRIES / 2 / feeds.authors().size();
            int due = Math.min(RetentionConfig.DEFAULT.checkpointEntries(), Math.max(MIN_CHECKPOINT_ENTRIES, share));
            if (feeds.headSequence(id) >= Checkpoints.newest(feeds, id) + due) {
                write(Checkpoints.next(ledger, id, wallMillis));
            }
        }

        Entry write(Event event) {

            return take(Entry.sign(
                    crypto,
                    keys.signing(),
                    key,
                    head == null ? 1 : head.sequence() + 1,
                    head == null ? Entry.noPrevious() : head.hash(),
                    HybridTime.of(++wallMillis),
                    EventCodec.kind(event),
                    EventCodec.encode(event)));
        }

        Entry take(Entry entry) {
            Verdict verdict = ledger.offer(entry);
            if (verdict != Verdict.ACCEPTED) {
                throw new IllegalStateException(entry + " of " + name + " is refused: " + verdict.word());
            }
            head = entry;
            return entry;
        }
    }
}
