package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The content of an entry. The author, time and signature belong to the enclosing entry. */
public sealed interface Event {
    /** Says something about its author, and so raises the author's incarnation. */
    sealed interface AboutSelf extends Event {}

    /** Changes who is a member or who may decide. Its author cannot release it. */
    sealed interface Decision extends Event {}

    /** Doubts that another node is alive. */
    sealed interface Accusation extends Event {
        /** The accused incarnation. */
        Incarnation target();
    }

    /**
     * Founds a network; its author is the first member and the first admin.
     *
     * @param networkName the network's display name
     * @param ipv4Range the range of the IPv4 mesh addresses
     * @param controlKey the founder's X25519 key for control datagrams
     * @param wireguardKey the founder's WireGuard key
     * @param salt random bytes, so that two networks with the same founder and name differ
     */
    record Genesis(
            String networkName, Ipv4Range ipv4Range, PublicKey32 controlKey, PublicKey32 wireguardKey, byte[] salt)
            implements AboutSelf {
        public static final int SALT_BYTES = 16;
    }

    /**
     * Makes its author a member; the first entry of every feed but the founder's.
     *
     * @param invite the invite that allows it
     * @param controlKey the author's X25519 key for control datagrams
     * @param wireguardKey the author's WireGuard key
     * @param proof signature with the invite's private key over the author's keys
     */
    record Admission(Invite invite, PublicKey32 controlKey, PublicKey32 wireguardKey, byte[] proof)
            implements AboutSelf {}

    /**
     * Publishes an invite, so that it can be seen and withdrawn.
     *
     * @param invite what the author signed
     */
    record InviteIssued(Invite invite) implements Event {}

    /**
     * The author's facts; says "I am alive as of this entry".
     *
     * @param name the node's display name
     * @param wireguardKey its WireGuard key
     * @param endpoints where its WireGuard may be reached, best first
     * @param controlEndpoints where its control plane may be reached, best first
     * @param services the services it offers
     */
    record Announced(
            String name,
            PublicKey32 wireguardKey,
            List<Endpoint> endpoints,
            List<Endpoint> controlEndpoints,
            List<Service> services)
            implements AboutSelf {
        public static Announced of(LocalFacts facts) {
            return new Announced(
                    facts.name(), facts.wireguardKey(), facts.endpoints(), facts.controlEndpoints(), facts.services());
        }
    }

    /** The author leaves permanently. */
    record Left() implements AboutSelf {}

    /**
     * The author could not reach the target.
     *
     * @param target the suspected incarnation
     * @param evidence what was seen
     * @param unansweredMillis how long before this entry the first unanswered ping was sent, at most
     *     {@link #MAX_UNANSWERED_MILLIS}; {@link #NOT_REPORTED} if the entry omits it
     */
    record Suspected(Incarnation target, Evidence evidence, long unansweredMillis) implements Accusation {
        public static final long NOT_REPORTED = -1;
        public static final long MAX_UNANSWERED_MILLIS = 3_600_000;

        public Suspected {
            if (unansweredMillis < NOT_REPORTED || unansweredMillis > MAX_UNANSWERED_MILLIS) {
                throw new IllegalArgumentException(unansweredMillis + " ms without an answer");
            }
        }

        /** A suspicion without the time of the ping. */
        public Suspected(Incarnation target, Evidence evidence) {
            this(target, evidence, NOT_REPORTED);
        }

        public boolean hasPingTime() {
            return unansweredMillis != NOT_REPORTED;
        }
    }

    /**
     * The author declares the target dead.
     *
     * @param target the incarnation declared dead
     * @param suspicions the entries it rests on; at most {@link #MAX_SUSPICIONS}
     */
    record Dead(Incarnation target, List<EntryRef> suspicions) implements Accusation {
        public static final int MAX_SUSPICIONS = 8;
    }

    /**
     * Says that many members are unreachable from the author at once, and makes them dead. A later entry of the same
     * author and slot replaces it; one that lists nobody ends it.
     *
     * @param slot which of the author's outages this is, below {@link #SLOTS}
     * @param lastedMillis 0 at first; in an entry that takes members off the list, the time since the first
     * @param silent the {@link Incarnation#shortHash} of each member; at most {@link #MAX_SILENT}
     */
    record Outage(int slot, long lastedMillis, List<Long> silent) implements Event {
        public static final int SLOTS = 16;
        public static final int MAX_SILENT = 100;

        /** Ten years. */
        public static final long MAX_LASTED_MILLIS = 3_650L * 86_400_000;

        public Outage {
            silent = List.copyOf(silent);
        }
    }

    /**
     * Prevents further joins with an invite. Counts if its author issued the invite, or directly or indirectly invited
     * the issuer. A long list of nodes takes several entries, which count once all have arrived.
     *
     * @param inviteKey the invite's public key
     * @param part which of the entries this is, from 1
     * @param parts how many there are, at most {@link #MAX_PARTS}
     * @param admitted the nodes that joined with it and remain members; at most {@link #MAX_ADMITTED}
     */
    record InviteWithdrawn(PublicKey32 inviteKey, int part, int parts, List<NodeId> admitted) implements Decision {
        public static final int MAX_ADMITTED = 40;
        public static final int MAX_PARTS = Invite.MAX_USES / MAX_ADMITTED;

        /** The entries of one withdrawal. */
        public static List<InviteWithdrawn> of(PublicKey32 inviteKey, List<NodeId> staying) {
            int parts = Math.max(1, (staying.size() + MAX_ADMITTED - 1) / MAX_ADMITTED);
            return IntStream.rangeClosed(1, parts)
                    .mapToObj(part -> new InviteWithdrawn(
                            inviteKey,
                            part,
                            parts,
                            List.copyOf(staying.subList(
                                    (part - 1) * MAX_ADMITTED, Math.min(staying.size(), part * MAX_ADMITTED)))))
                    .toList();
        }
    }

    /**
     * Expels the target. Counts if its author is an owner, or directly or indirectly invited the target. A cut too
     * large for one entry takes several. Until all have arrived, each gives only the number up to which the target's
     * entries count.
     *
     * @param target the revoked node
     * @param end which of the target's entries count; the last number is at least 1. All parts name the same chain but
     *     different older entries
     * @param part which of the entries this is, from 1
     * @param parts how many there are, at most {@link Cut#MAX_PARTS}
     */
    record Revoked(NodeId target, Cut end, int part, int parts) implements Decision {
        /** A revocation that fits into one entry. */
        public Revoked(NodeId target, Cut end) {
            this(target, end, 1, 1);
        }

        /**
         * A revocation that names no specific entry, so any entry that the target's key signs up to that number counts.
         */
        public Revoked(NodeId target, long cut) {
            this(target, Cut.at(cut));
        }

        /** The number of the last entry of the target that counts. */
        public long cut() {
            return end.last();
        }

        /** The cut that applies without the other parts. */
        public Cut alone() {
            return parts == 1 ? end : Cut.at(end.last());
        }
    }

    /**
     * Releases the author's older entries that are no decisions, so that they may be dropped after a while.
     *
     * @param kept the numbers of those that still matter, ascending; as many as {@link #fits}
     * @param expiredBeforeMillis an invite for ephemeral members is released only if it has expired before this time
     * @param lasting how many entries precede it that cannot be released, so that a reader knows when it has them all
     */
    record Checkpoint(List<Long> kept, long expiredBeforeMillis, long lasting) implements Event {
        public static final int MAX_KEPT = 2_000;

        public boolean fits() {
            return kept.size() <= MAX_KEPT
                    && EventCodec.encode(this).length <= LedgerLimits.MAX_ENTRY_BYTES - Entry.MAX_OVERHEAD_BYTES;
        }
    }

    /**
     * The checkpoint of agents up to version 0.8, which also releases the rules, facts and invites that it omits.
     *
     * @param kept the numbers of those that still matter, ascending; at most {@link #MAX_KEPT}
     */
    record OldCheckpoint(List<Long> kept) implements Event {
        public static final int MAX_KEPT = 150;
    }

    /**
     * The author's clock was ahead. Since entry times never go back, the offset applies to this entry, to those that
     * follow, and to earlier ones that appear to be later than this one. See {@link EntryTimes}.
     *
     * @param aheadMillis the offset, at least 1
     */
    record ClockWasAhead(long aheadMillis) implements Event {
        static final long MAX_MILLIS = (1L << 48) - 1;
    }

    /**
     * Access rules, or a part of them; they count once all parts are here. See {@link RulesText}.
     *
     * @param digest the first 8 bytes of SHA-256 of the whole text
     * @param part which of the entries this is, from 1
     * @param parts how many there are, at most {@link #MAX_PARTS}
     * @param trialMillis after how long they lapse unless the author signs them again; 0 when they do not
     * @param piece of the text in raw DEFLATE, at most {@link #MAX_PIECE_BYTES}
     */
    record AccessRules(long digest, int part, int parts, long trialMillis, byte[] piece) implements Event {
        public static final int MAX_PARTS = 64;
        public static final int MAX_PIECE_BYTES = 768;
        public static final long MAX_TRIAL_MILLIS = 7 * 86_400_000L;
    }

    /**
     * Promotes or demotes a member. Counts if its author is an owner.
     *
     * @param version higher than that of every change for this target that the author knew
     * @param upheld identifies the target's earlier decisions that need more than the new role, and stay in force: the
     *     first 8 bytes of an entry's hash, or of the SHA-256 of an invite's signature. The list also names the changes
     *     to a lesser role that this one replaces
     */
    record RoleSet(NodeId target, Role role, int version, List<Long> upheld) implements Decision {
        public static final int MAX_VERSION = 1_000_000;
        public static final int MAX_UPHELD = 100;

        /** A change that replaces a lesser role only by naming it has a multiple of this as its version. */
        public static final int VERSION_STEP = 1_000;

        /** Among {@link #upheld}, it says that the role gives force only to what follows a {@link RoleTaken}. */
        public static final long TO_BE_TAKEN = 0;

        /** The same for the appointment of a newcomer or an heir that counts at once. */
        public static final long AT_ONCE = 1;

        /** Whether it is a promotion that says from when it counts, which none of version 0.8 does. */
        public boolean saysWhen() {
            return isToBeTaken() || upheld.contains(AT_ONCE);
        }

        public boolean isToBeTaken() {
            return upheld.contains(TO_BE_TAKEN);
        }
    }

    /**
     * The author takes up a role that it was given.
     *
     * @param promotions the first 8 bytes of the hash of each entry that gives it; at most {@link #MAX_PROMOTIONS}
     */
    record RoleTaken(List<Long> promotions) implements Event {
        public static final int MAX_PROMOTIONS = 8;
    }

    /**
     * A step in dealing with what a revoked or demoted machine has closed without its remover's knowledge.
     *
     * @param closings the first 8 bytes of the hash of the last entry of each; at most {@link #MAX_CLOSINGS}
     */
    record Review(NodeId target, Step step, List<Long> closings) implements Event {
        public static final int MAX_CLOSINGS = 100;

        /** The position of a step is its number on the wire. */
        public enum Step {
            /** What the target has closed as an owner stays closed. */
            KEEP_AS_OWNER,
            /** What it has closed as an admin stays closed. */
            KEEP_AS_ADMIN,
            /** The target was stolen, so what turns up from now on is only reported. */
            END,
            /** These closings were shown to the author, or it has signed them again. */
            SETTLED,
            /** These closings have lost their force, and the owners are told so. */
            REPORTED,
            /** The removal that began with this step is confirmed. Only what a member held before is still kept. */
            CONFIRMED;

            public boolean keeps() {
                return this == KEEP_AS_OWNER || this == KEEP_AS_ADMIN;
            }
        }

        /** As many events as these closings need. */
        public static List<Review> of(NodeId target, Step step, List<Long> closings) {
            return closings.stream()
                    .gather(Gatherers.windowFixed(MAX_CLOSINGS))
                    .map(some -> new Review(target, step, some))
                    .toList();
        }
    }

    /**
     * Passes on a piece of another author's entry that lies beyond a cut, where no sync would carry it.
     *
     * @param entry the first 8 bytes of that entry's hash
     * @param part 1 or 2
     */
    @SuppressWarnings("ArrayRecordComponent") // it is encoded, and never compared
    record Copy(long entry, int part, byte[] piece) implements Event {
        public static final int MAX_PIECE_BYTES = 768;

        public static List<Copy> of(Entry entry) {
            byte[] wire = entry.wire();
            Copy first = new Copy(entry.shortHash(), 1, Arrays.copyOf(wire, Math.min(wire.length, MAX_PIECE_BYTES)));
            return wire.length <= MAX_PIECE_BYTES
                    ? List.of(first)
                    : List.of(
                            first,
                            new Copy(entry.shortHash(), 2, Arrays.copyOfRange(wire, MAX_PIECE_BYTES, wire.length)));
        }
    }

    /**
     * The author has heard of a removal, and has passed on all that it holds of the target's closings.
     *
     * @param review the first 8 bytes of the hash of the {@link Review} that came with the removal
     */
    record Heard(long review) implements Event {}

    /** The founder names the recovery key of a network whose genesis commits to none. */
    record RecoveryKey(PublicKey32 key) implements Decision {}

    /**
     * The first entry of the recovery key's own feed, whose later entries outrank every owner.
     *
     * @param designation the founder's {@link RecoveryKey} entry; empty if the genesis commits to the key
     */
    record RecoveryBegun(byte[] designation) implements Event {}

    /**
     * What the author will decide about the machine that joins with its invite. It grants nothing by itself.
     *
     * @param owner whether that machine is to become an owner
     * @param replaces the member whose place it is to take, if any
     */
    record InviteTerms(
            PublicKey32 inviteKey, boolean owner, @Nullable NodeId replaces) implements Event {}

    /**
     * Names the machine for which an invite's terms hold. Counts if its author is an owner.
     *
     * @param replaces the revoked member whose place the invitee takes, if any
     */
    record TermsMet(
            PublicKey32 inviteKey, NodeId invitee, @Nullable NodeId replaces) implements Decision {}

    /**
     * Removes members for good: nothing that their keys have signed or will sign counts. Counts if its author is an
     * owner.
     */
    record Forgotten(List<Gone> members) implements Event {}

    /**
     * A forgotten member.
     *
     * @param invite the first 8 bytes of the key of the invite that it joined with
     */
    record Gone(NodeId node, long invite) {}

    /**
     * Keeps the IPv4 addresses of members whom others, about to be forgotten, have displaced. Counts if its author is
     * an owner.
     *
     * @param attempts for each member, the number of the candidate at which its search for an address begins
     */
    record AddressesKept(SortedMap<NodeId, Integer> attempts) implements Event {
        public static final int MAX_MEMBERS = 32;
    }

    /**
     * States a fact, or removes it. See {@code Topic}. All texts are printable ASCII.
     *
     * @param byOwners whether it is one of the facts that the owners share, which counts only if its author is an owner
     * @param version higher than that of every statement about this key that the author knew
     * @param fields empty to remove the fact
     */
    record Stated(String topic, boolean byOwners, String key, long version, SortedMap<String, String> fields)
            implements Event {
        public static final long MAX_VERSION = 1L << 48;

        /**
         * A statement that replaces only what a {@link Superseding} names has a multiple of this as its version. Any
         * other replaces all with a lower version.
         */
        public static final long VERSION_STEP = 1 << 16;

        static final int MAX_FIELDS = 16;
        /** Of all texts together, so that the entry fits into a datagram. */
        static final int MAX_CHARACTERS = 720;

        public Stated {
            String all = topic + key + String.join("", fields.keySet()) + String.join("", fields.values());
            if (all.length() > MAX_CHARACTERS
                    || fields.size() > MAX_FIELDS
                    || all.chars().anyMatch(c -> c < ' ' || c > '~')) {
                throw new IllegalArgumentException("a fact holds at most " + MAX_FIELDS + " fields and "
                        + MAX_CHARACTERS + " characters of printable ASCII");
            }
            fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        }

        /** The version of a statement that follows one with this version, or with 0, the first about a key. */
        public static long versionAfter(long latest) {
            return Math.min(MAX_VERSION, (latest / VERSION_STEP + 1) * VERSION_STEP);
        }

        /** Whether no version lies between that one and this statement's. */
        public boolean followsVersion(long earlier) {
            return version == earlier + 1 || version == versionAfter(earlier);
        }

        /** Identifies the statement before its entry exists. */
        public long digest() {
            return ByteBuffer.wrap(Hashes.sha256(EventCodec.encode(this))).getLong();
        }

        public boolean isRemoval() {
            return fields.isEmpty();
        }
    }

    /**
     * Names the statements that its author's next statement replaces. It is an entry of its own because older agents
     * would refuse a statement with a further field.
     *
     * @param statement the {@link Stated#digest} of that statement
     * @param replaced the first 8 bytes of each entry's hash; at most {@link #MAX_REPLACED}
     * @param isMerge whether that statement only repeats the outcome of a conflict, for older agents
     */
    record Superseding(long statement, List<Long> replaced, boolean isMerge) implements Event {
        public static final int MAX_REPLACED = 64;
    }

    /**
     * Says that its author signed some of its earlier entries for a device's console session. It grants and voids
     * nothing, so older agents lose nothing by ignoring it.
     *
     * @param device a member or a guest
     * @param name what the device was called then
     * @param entries the first 8 bytes of each entry's hash, since the branches of a fork share their numbers
     */
    record Origin(NodeId device, String name, List<Long> entries) implements Event {
        public static final int MAX_ENTRIES = 64;

        private static final Set<Integer> DECISIONS = Set.of(
                EventCodec.INVITE_ISSUED,
                EventCodec.INVITE_TERMS,
                EventCodec.INVITE_WITHDRAWN,
                EventCodec.REVOKED,
                EventCodec.ACCESS_RULES,
                EventCodec.ROLE_SET,
                EventCodec.STATED);

        public Origin {
            name = NodeName.check(name);
        }

        /** As many events as these entries need. */
        public static List<Origin> of(NodeId device, String name, List<Entry> entries) {
            return entries.stream()
                    .filter(Origin::isDecision)
                    .map(Entry::shortHash)
                    .gather(Gatherers.windowFixed(MAX_ENTRIES))
                    .map(hashes -> new Origin(device, name, hashes))
                    .toList();
        }

        /** Whether a session can ask for such an entry. The agent writes the others by itself. */
        public static boolean isDecision(Entry entry) {
            return DECISIONS.contains(entry.kind());
        }
    }

    /**
     * An event that is unreadable or of a kind unknown to this version. It is kept and forwarded, but ignored by
     * replay.
     *
     * @param kind the entry's kind
     */
    record Unknown(int kind) implements Event {}

    /**
     * An incarnation of a node, identified by the node's newest entry about itself. An accusation counts only against
     * exactly this entry, so an incarnation cannot be accused before it exists.
     *
     * @param node the author of that entry
     * @param sequence number of that entry
     * @param shortHash the first 8 bytes of that entry's hash
     */
    record Incarnation(NodeId node, long sequence, long shortHash) {
        /** The one that begins with this entry. */
        public static Incarnation of(Entry entry) {
            return new Incarnation(entry.author(), entry.sequence(), entry.shortHash());
        }
    }

    /** What a suspicion rests on. */
    enum Evidence {
        /** Nothing came back: host down, cable cut or process paused; these cannot be told apart. */
        SILENT,
        /** The host replied that nothing is listening on the port: the process is gone. */
        REFUSED;

        /** The name used in logs and machine-readable output. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
