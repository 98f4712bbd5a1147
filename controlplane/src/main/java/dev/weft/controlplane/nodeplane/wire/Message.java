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
import java.util.Optional;
import java.util.stream.Stream;

/** The content of a sealed datagram, apart from its piggybacked entries. */
public sealed interface Message {
    /** The message kinds, each with its number in packets and its name in counters. */
    enum Kind {
        GOSSIP(0, "gossip"),
        PING(1, "ping"),
        ACK(2, "ack"),
        PING_REQUEST(3, "ping-request"),
        RELAYED_ACK(4, "relayed-ack"),
        HEADS(5, "heads"),
        WANT(6, "want"),
        SYNC_ENTRIES(7, "sync-entries"),
        INTRODUCED(8, "introduced"),
        REFUSED(9, "refused"),
        NACK(10, "nack"),
        BUCKETS(11, "buckets"),
        HAVE(12, "have"),
        STALE(13, "stale"),
        SIGHTED(14, "sighted"),
        RELAY_REQUEST(15, "relay-request"),
        RELAY_ANSWER(16, "relay-answer"),
        TUNNELS_REQUEST(17, "tunnels-request"),
        TUNNELS(18, "tunnels"),
        GUESTS_REQUEST(19, "guests-request"),
        GUESTS(20, "guests"),
        TIME(21, "time");

        final int number;
        private final String word;

        Kind(int number, String word) {
            this.number = number;
            this.word = word;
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

    Kind kind();

    /** Nothing but the digest of the sender's ledger, and entries. */
    record Gossip(long digest) implements Message {
        @Override
        public Kind kind() {
            return Kind.GOSSIP;
        }
    }

    /** Asks for an {@link Ack}. */
    record Ping(long probeId, long digest) implements Message {
        /** In place of a digest: the receiver shall not compare ledgers. */
        public static final long NO_DIGEST = -1;

        @Override
        public Kind kind() {
            return Kind.PING;
        }
    }

    /** What the sender's wall clock shows. One that is no answer asks for the receiver's. */
    record Time(AgeClock.Reading reading, boolean isAnswer) implements Message {
        @Override
        public Kind kind() {
            return Kind.TIME;
        }
    }

    /** Answers a {@link Ping}. */
    record Ack(long probeId, long digest) implements Message {
        @Override
        public Kind kind() {
            return Kind.ACK;
        }
    }

    /** Asks a helper to ping {@code target} and to answer with a {@link RelayedAck} once it hears from it. */
    record PingRequest(long probeId, NodeId target) implements Message {
        @Override
        public Kind kind() {
            return Kind.PING_REQUEST;
        }
    }

    /** A helper heard from the target. */
    record RelayedAck(long probeId, NodeId target) implements Message {
        @Override
        public Kind kind() {
            return Kind.RELAYED_ACK;
        }
    }

    /** A helper has not heard from the target in time. */
    record Nack(long probeId, NodeId target) implements Message {
        @Override
        public Kind kind() {
            return Kind.NACK;
        }
    }

    /**
     * The sender's digests of the parts of a bucket: asks the receiver to descend into those that differ from its own.
     *
     * @param digests one for each part, in order
     */
    record Buckets(Bucket bucket, List<Long> digests) implements Message {
        public Buckets {
            digests = List.copyOf(digests);
        }

        @Override
        public Kind kind() {
            return Kind.BUCKETS;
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

        @Override
        public Kind kind() {
            return Kind.HEADS;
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

        @Override
        public Kind kind() {
            return Kind.HAVE;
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

        @Override
        public Kind kind() {
            return Kind.WANT;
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

        @Override
        public Kind kind() {
            return Kind.SYNC_ENTRIES;
        }
    }

    /**
     * Answers an introduction.
     *
     * @param headSequence the last entry of the introduced node's own feed that the sender holds
     */
    record Introduced(long headSequence, long digest) implements Message {
        @Override
        public Kind kind() {
            return Kind.INTRODUCED;
        }
    }

    /**
     * The sender is dropping the receiver's datagrams because it knows a later session of that node, from a clone or
     * from before a disk rollback. Carries one of the receiver's own entries, which it may lack.
     */
    record Stale(long session) implements Message {
        @Override
        public Kind kind() {
            return Kind.STALE;
        }
    }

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

        @Override
        public Kind kind() {
            return Kind.SIGHTED;
        }
    }

    /** Asks a relay to carry the mesh traffic between the sender and {@code other}, for some seconds. */
    record RelayRequest(NodeId other) implements Message {
        @Override
        public Kind kind() {
            return Kind.RELAY_REQUEST;
        }
    }

    /** A relay tells both ends whether it carries the traffic between the receiver and {@code other}. */
    record RelayAnswer(NodeId other, boolean granted) implements Message {
        @Override
        public Kind kind() {
            return Kind.RELAY_ANSWER;
        }
    }

    /** Asks how the receiver reaches the others. */
    record TunnelsRequest() implements Message {
        @Override
        public Kind kind() {
            return Kind.TUNNELS_REQUEST;
        }
    }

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

        @Override
        public Kind kind() {
            return Kind.TUNNELS;
        }
    }

    /** Asks a gateway which of its guests are connected. */
    record GuestsRequest() implements Message {
        @Override
        public Kind kind() {
            return Kind.GUESTS_REQUEST;
        }
    }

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

        @Override
        public Kind kind() {
            return Kind.GUESTS;
        }
    }

    /** Answers an introduction that is not accepted. */
    record Refused(String reason) implements Message {
        static final int MAX_REASON_LENGTH = 64;

        @Override
        public Kind kind() {
            return Kind.REFUSED;
        }
    }
}
