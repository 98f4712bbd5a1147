package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.AgeClock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The content of a sealed datagram, apart from its piggybacked entries. */
public sealed interface Message {
    /** The message kinds, each with its number in packets and its name in counters. */
    enum Kind {
        GOSSIP(0, "gossip", Gossip.class),
        PING(1, "ping", Ping.class),
        ACK(2, "ack", Ack.class),
        PING_REQUEST(3, "ping-request", PingRequest.class),
        RELAYED_ACK(4, "relayed-ack", RelayedAck.class),
        HEADS(5, "heads", Heads.class),
        WANT(6, "want", Want.class),
        SYNC_ENTRIES(7, "sync-entries", SyncEntries.class),
        INTRODUCED(8, "introduced", Introduced.class),
        REFUSED(9, "refused", Refused.class),
        NACK(10, "nack", Nack.class),
        BUCKETS(11, "buckets", Buckets.class),
        HAVE(12, "have", Have.class),
        STALE(13, "stale", Stale.class),
        SIGHTED(14, "sighted", Sighted.class),
        RELAY_REQUEST(15, "relay-request", RelayRequest.class),
        RELAY_ANSWER(16, "relay-answer", RelayAnswer.class),
        TUNNELS_REQUEST(17, "tunnels-request", TunnelsRequest.class),
        TUNNELS(18, "tunnels", Tunnels.class),
        GUESTS_REQUEST(19, "guests-request", GuestsRequest.class),
        GUESTS(20, "guests", Guests.class),
        TIME(21, "time", Time.class);

        private static final Map<Class<?>, Kind> BY_CLASS =
                Stream.of(values()).collect(Collectors.toMap(kind -> kind.recordClass, kind -> kind));

        final int number;
        private final String word;
        private final Class<? extends Message> recordClass;

        Kind(int number, String word, Class<? extends Message> recordClass) {
            this.number = number;
            this.word = word;
            this.recordClass = recordClass;
        }

        public String word() {
            return word;
        }

        /** The kind with that number; empty if this version does not know it. */
        static Optional<Kind> of(int number) {
            return Stream.of(values()).filter(kind -> kind.number == number).findFirst();
        }
    }

    /** The counter name for introduction datagrams, which are sealed differently and hold no message. */
    String INTRODUCTION = "introduction";

    default Kind kind() {
        return Objects.requireNonNull(Kind.BY_CLASS.get(getClass()));
    }

    /** Nothing but the digest of the sender's ledger, and entries. */
    record Gossip(long digest) implements Message {}

    /** Asks for an {@link Ack}. */
    record Ping(long probeId, long digest) implements Message {
        /** In place of a digest: the receiver shall not compare ledgers. */
        public static final long NO_DIGEST = -1;
    }

    /** What the sender's wall clock shows. One that is no answer asks for the receiver's. */
    record Time(AgeClock.Reading reading, boolean isAnswer) implements Message {}

    /** Answers a {@link Ping}. */
    record Ack(long probeId, long digest) implements Message {}

    /** Asks a helper to ping {@code target} and to answer with a {@link RelayedAck} once it hears from it. */
    record PingRequest(long probeId, NodeId target) implements Message {}

    /** A helper heard from the target. */
    record RelayedAck(long probeId, NodeId target) implements Message {}

    /** A helper has not heard from the target in time. */
    record Nack(long probeId, NodeId target) implements Message {}

    /**
     * The sender's digests of the parts of a bucket: asks the receiver to descend into those that differ from its own.
     *
     * @param digests one for each part, in order
     */
    record Buckets(Bucket bucket, List<Long> digests) implements Message {
        public Buckets {
            digests = List.copyOf(digests);
        }
    }

    /**
     * The sender's heads of all authors between two ids, both included: asks the receiver for what it has beyond them.
     */
    record Heads(NodeId from, NodeId to, List<Head> heads) implements Message {
        public static final int MAX_HEADS = 34;

        public Heads {
            heads = List.copyOf(heads);
        }
    }

    /**
     * Summarizes one author's held entries.
     *
     * @param sequence the number of its last entry
     * @param digest covers all its held entries, see {@link dev.weft.controlplane.feed.DigestTree}
     */
    record Head(NodeId author, long sequence, long digest) {}

    /** The heads of feeds in which the sender is ahead of the receiver, by more entries than it sends unrequested. */
    record Have(List<Head> heads) implements Message {
        public Have {
            heads = List.copyOf(heads);
        }
    }

    /**
     * Asks for entries.
     *
     * @param question the request id, echoed in the response; 0 if nothing waits for it
     */
    record Want(long question, List<Range> ranges) implements Message {
        public static final int MAX_RANGES = 34;

        public Want {
            ranges = List.copyOf(ranges);
        }
    }

    /** One author's entries from {@code after} (exclusive) to {@code upTo} (inclusive). */
    record Range(NodeId author, long after, long upTo) {}

    /**
     * Entries that the sender believes the receiver lacks.
     *
     * @param question which {@link Want} this answers; 0 for {@link Heads}
     * @param number the position of this datagram in the response, from 1
     * @param of the number of datagrams in the response
     */
    record SyncEntries(long question, int number, int of, long digest) implements Message {
        public static final int MAX_PACKETS = 32;
    }

    /**
     * Answers an introduction.
     *
     * @param headSequence the last entry of the introduced node's own feed that the sender holds
     */
    record Introduced(long headSequence, long digest) implements Message {}

    /**
     * The sender is dropping the receiver's datagrams because it knows a later session of that node, from a clone or
     * from before a disk rollback. Carries one of the receiver's own entries, which it may lack.
     */
    record Stale(long session) implements Message {}

    /**
     * The addresses at which the sender sees the receiver, if the receiver does not announce them.
     *
     * @param wireguard its endpoint in their WireGuard session; at most one
     * @param control where its datagrams come from; at most one
     */
    record Sighted(List<Endpoint> wireguard, List<Endpoint> control) implements Message {
        public Sighted {
            wireguard = List.copyOf(wireguard);
            control = List.copyOf(control);
        }
    }

    /** Asks a relay to carry the mesh traffic between the sender and {@code other}, for some seconds. */
    record RelayRequest(NodeId other) implements Message {}

    /** A relay tells both ends whether it carries the traffic between the receiver and {@code other}. */
    record RelayAnswer(NodeId other, boolean granted) implements Message {}

    /** Asks how the receiver reaches the others. */
    record TunnelsRequest() implements Message {}

    /**
     * How the sender reaches its peers. Only the first four bytes of each id are sent, so that half of 400 members fit.
     *
     * @param usual the state of the peers that are in no group
     */
    record Tunnels(TunnelReport.State usual, List<Others> others) implements Message {
        public static final int MAX_GROUPS = 18;
        public static final int MAX_NAMED = 200;

        public Tunnels {
            others = List.copyOf(others);
        }

        /**
         * Members that are reached in the same way.
         *
         * @param relay the relay's id prefix; 0 if there is none
         * @param members their id prefixes
         */
        public record Others(TunnelReport.State state, int relay, List<Integer> members) {
            public Others {
                members = List.copyOf(members);
            }
        }

        public static int prefix(NodeId node) {
            return (int) (node.high() >>> 32);
        }
    }

    /** Asks a gateway which of its guests are connected. */
    record GuestsRequest() implements Message {}

    /** What a gateway knows of its guests, or of some of them if they do not fit into one datagram. */
    record Guests(List<Seen> guests) implements Message {
        public static final int MAX_GUESTS = 85;

        public Guests {
            guests = List.copyOf(guests);
        }

        /** @param key the {@link #prefix} of the guest's key */
        public record Seen(long key, GuestContact contact) {}

        /** The first four bytes, as an unsigned number. */
        public static long prefix(PublicKey32 key) {
            return Integer.toUnsignedLong(ByteBuffer.wrap(key.toBytes()).getInt());
        }
    }

    /** Answers an introduction that is not accepted. */
    record Refused(String reason) implements Message {
        static final int MAX_REASON_LENGTH = 64;
    }
}
