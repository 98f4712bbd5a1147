package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.nodeplane.admission.Joining;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a machine a member: writes its keys and the first entry of its feed. Needs no network and no agent. */
public final class Enrolment {
    private static final int MAX_CONTACTS = 2 * InviteToken.MAX_CONTACTS;

    private Enrolment() {}

    /** Whether the folder holds a membership. */
    public static boolean exists(Path stateFolder) {
        return StateFolder.isEnrolled(stateFolder);
    }

    /** The network of the folder's membership; empty if it holds none. Does not wait for the folder's lock. */
    public static Optional<NetworkId> network(Path stateFolder) {
        return exists(stateFolder)
                ? Optional.of(StateFolder.readMembership(stateFolder).network())
                : Optional.empty();
    }

    /**
     * Founds a network; this machine is its first member and its first admin.
     *
     * @throws ControlPlaneException when the folder holds a membership already or is in use
     */
    public static NetworkId found(Path stateFolder, String networkName, Ipv4Range range) {
        return found(stateFolder, networkName, range, null);
    }

    /** @param recovery the phrase to whose key the network's id commits; null to found it without one */
    public static NetworkId found(
            Path stateFolder, String networkName, Ipv4Range range, @Nullable RecoveryPhrase recovery) {
        return found(stateFolder, networkName, range, recovery, null);
    }

    /** @param bootstrap unless null, the {@link Rendezvous} is on from the start, with the founder as its anchor */
    public static NetworkId found(
            Path stateFolder,
            String networkName,
            Ipv4Range range,
            @Nullable RecoveryPhrase recovery,
            @Nullable List<BootstrapNode> bootstrap) {
        String name = NodeName.check(networkName);
        Crypto crypto = new BouncyCastleCrypto();
        RandomGenerator random = Entropy.secure();
        try (StateFolder folder = lockFresh(stateFolder)) {
            IdentityKeys keys = IdentityKeys.random(random);
            byte[] salt = new byte[Genesis.SALT_BYTES];
            if (recovery == null) {
                random.nextBytes(salt);
            } else {
                salt = RecoveryKeys.salt(
                        crypto.signingPublicKey(keys.signing()), crypto.signingPublicKey(recovery.key()));
            }
            // Members on version 0.8 refuse relays that could read their traffic only if the counter is not 0.
            long time = HybridTime.of(Clock.system().wallMillis()) + 1;
            Entry genesis = FirstEntry.genesisAt(crypto, keys, name, range, salt, time);
            NetworkId network = NetworkId.of(genesis.wire());
            List<Entry> feed = bootstrap == null
                    ? List.of(genesis)
                    : List.of(genesis, rendezvous(crypto, keys, genesis, bootstrap));
            finish(folder, keys, feed, network, List.of());
            return network;
        }
    }

    private static Entry rendezvous(Crypto crypto, IdentityKeys keys, Entry genesis, List<BootstrapNode> bootstrap) {
        Event event = new Event.Stated(
                Rendezvous.TOPIC.name(),
                true,
                Rendezvous.KEY,
                Event.Stated.versionAfter(0),
                new TreeMap<>(Rendezvous.TOPIC.writer().apply(new Rendezvous(List.of(genesis.author()), bootstrap))));
        return Entry.sign(
                crypto,
                keys.signing(),
                genesis.authorKey(),
                genesis.sequence() + 1,
                genesis.hash(),
                genesis.time() + 1,
                EventCodec.kind(event),
                EventCodec.encode(event));
    }

    /**
     * Accepts an invite; this machine becomes a member once it reaches an existing member.
     *
     * @param tokenText what {@code weft invite} printed
     * @throws ControlPlaneException when the token is damaged, altered or expired, or the folder holds a membership
     */
    public static NetworkId join(Path stateFolder, String tokenText) {
        Crypto crypto = new BouncyCastleCrypto();
        InviteToken token = read(tokenText);
        requireUnexpired(token);
        long wallMillis = Clock.system().wallMillis();
        NetworkId network = token.invite().network();
        try (StateFolder folder = lockFresh(stateFolder)) {
            IdentityKeys keys = IdentityKeys.random(Entropy.secure());
            Entry admission = FirstEntry.admission(crypto, keys, token, wallMillis);
            finish(folder, keys, List.of(admission), network, token.contacts());
            folder.noteInvite(token.invite());
            return network;
        }
    }

    /** @throws ControlPlaneException when the token is damaged or altered */
    public static InviteToken read(String tokenText) {
        try {
            return InviteToken.parse(tokenText, new BouncyCastleCrypto());
        } catch (MalformedException e) {
            throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
        }
    }

    /** @throws ControlPlaneException when the invite has expired by this machine's clock */
    public static void requireUnexpired(InviteToken token) {
        long wallMillis = Clock.system().wallMillis();
        if (wallMillis > token.invite().expiresAtMillis()) {
            throw new ControlPlaneException("the invite expired at "
                    + Instant.ofEpochMilli(token.invite().expiresAtMillis())
                    + ": ask for a new one (or set this machine's clock, it says " + Instant.ofEpochMilli(wallMillis)
                    + ")");
        }
    }

    /** Whether the folder holds an unfinished join with this invite. Does not wait for the folder's lock. */
    public static boolean isJoiningWith(Path stateFolder, Invite invite) {
        return StateFolder.isJoiningWith(stateFolder, invite.inviteKey());
    }

    /** The member whose place an unfinished join is to take. Does not wait for the folder's lock. */
    public static Optional<NodeId> predecessor(Path stateFolder) {
        return StateFolder.predecessor(stateFolder);
    }

    /**
     * Throws if a file is missing that the next start needs, or a key is damaged. Does not wait for the folder's lock.
     */
    public static void requireIntact(Path stateFolder) {
        StateFolder.requireFiles(stateFolder);
        IdentityKeys.load(stateFolder);
    }

    /** Whether the folder holds a genesis and nothing else, since its founder has never run. */
    public static boolean isUnstartedFounding(Path stateFolder) {
        return StateFolder.isUnstartedFounding(stateFolder);
    }

    /** Whether a process holds the folder's lock. */
    public static boolean isInUse(Path stateFolder) {
        try {
            StateFolder.lock(stateFolder).close();
            return false;
        } catch (ControlPlaneException e) {
            return true;
        }
    }

    /** The members that this machine knows from tokens. Does not wait for the folder's lock. */
    public static List<Contact> contacts(Path stateFolder) {
        return StateFolder.readMembership(stateFolder).contacts();
    }

    /**
     * Stores the contacts of a later token in front of the earlier ones. Does not wait for the folder's lock: an agent
     * only reads them.
     *
     * @throws ControlPlaneException when the token is of another network
     */
    public static void learnContacts(Path stateFolder, InviteToken token) {
        StateFolder.Membership known = StateFolder.readMembership(stateFolder);
        if (!known.network().equals(token.invite().network())) {
            throw new ControlPlaneException("the token is not of this machine's network, " + known.network());
        }
        Map<NodeId, Contact> contacts = new LinkedHashMap<>();
        Stream.concat(token.contacts().stream(), known.contacts().stream())
                .forEach(contact -> contacts.putIfAbsent(contact.node(), contact));
        StateFolder.writeMembership(
                stateFolder,
                new StateFolder.Membership(
                        known.network(),
                        contacts.values().stream().limit(MAX_CONTACTS).toList()));
    }

    /** @throws ControlPlaneException when the folder holds a membership already or is in use */
    public static void requireNone(Path stateFolder) {
        lockFresh(stateFolder).close();
    }

    private static StateFolder lockFresh(Path stateFolder) {
        StateFolder folder = StateFolder.lock(stateFolder);
        if (StateFolder.isEnrolled(stateFolder)) {
            NetworkId network;
            try (folder) {
                network = StateFolder.readMembership(stateFolder).network();
            }
            throw new ControlPlaneException("this machine is already in network " + network + " (" + stateFolder
                    + "). To leave it for good: weft leave");
        }
        return folder;
    }

    private static void finish(
            StateFolder folder, IdentityKeys keys, List<Entry> feed, NetworkId network, List<Contact> contacts) {
        folder.removeUnfinished();
        keys.save(folder.path());
        try (SqliteFeedStore store = SqliteFeedStore.open(folder.ledgerFile(), network, LedgerLimits.MAX_ENTRY_BYTES)) {
            store.append(feed, true);
        }
        folder.setJoining(feed.get(0).kind() == EventCodec.ADMISSION);
        StateFolder.writeMembership(folder.path(), new StateFolder.Membership(network, contacts));
    }

    /** Writes the first entries of feeds. */
    public static final class FirstEntry {
        private FirstEntry() {}

        public static Entry genesis(
                Crypto crypto, IdentityKeys keys, String name, Ipv4Range range, byte[] salt, long wallMillis) {
            return genesisAt(crypto, keys, name, range, salt, HybridTime.of(wallMillis));
        }

        private static Entry genesisAt(
                Crypto crypto, IdentityKeys keys, String name, Ipv4Range range, byte[] salt, long time) {
            Genesis event = new Genesis(
                    name,
                    range,
                    crypto.agreementPublicKey(keys.control()),
                    crypto.agreementPublicKey(keys.wireguard()),
                    salt);
            return sign(crypto, keys, event, time);
        }

        public static Entry admission(Crypto crypto, IdentityKeys keys, InviteToken token, long wallMillis) {
            Invite invite = token.invite();
            var controlKey = crypto.agreementPublicKey(keys.control());
            var wireguardKey = crypto.agreementPublicKey(keys.wireguard());
            byte[] proven = invite.admissionBytes(crypto.signingPublicKey(keys.signing()), controlKey, wireguardKey);
            Admission event = new Admission(invite, controlKey, wireguardKey, crypto.sign(token.key(), proven));
            return sign(crypto, keys, event, HybridTime.of(wallMillis));
        }

        private static Entry sign(Crypto crypto, IdentityKeys keys, Event event, long time) {
            return Entry.sign(
                    crypto,
                    keys.signing(),
                    crypto.signingPublicKey(keys.signing()),
                    1,
                    Entry.noPrevious(),
                    time,
                    EventCodec.kind(event),
                    EventCodec.encode(event));
        }
    }

    /** Whether a node with these counters was told that its invite is spent. That holds only while it is joining. */
    public static boolean isTurnedAway(Map<String, Long> counters) {
        return counters.containsKey(Joining.TURNED_AWAY);
    }
}
