package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.MessageId;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A protocol message about rooms between two members. {@link RoomFrameCodec} encodes it and {@link PairSealing} seals
 * it.
 */
public sealed interface RoomFrame {
    /** The kinds of frame, each with its number on the wire. */
    enum Kind {
        STATE(0),
        CHANGES(1),
        HAS(2),
        ASKED(3),
        MESSAGES(4),
        HOLDS(5),
        OFFER(6);

        final int number;

        Kind(int number) {
            this.number = number;
        }

        static Optional<Kind> of(long number) {
            return Stream.of(values()).filter(kind -> kind.number == number).findFirst();
        }
    }

    Kind kind();

    /**
     * A summary of the sender's state of a room, for comparison.
     *
     * @param changes hashes of the changes that the sender knows and the receiver may see
     * @param messages a hash over the ids of all messages that both may read
     * @param isAnswer whether this responds to another summary, and so needs no response
     */
    record State(NodeId room, List<NodeId> changes, long messages, boolean isAnswer) implements RoomFrame {
        public State {
            changes = List.copyOf(changes);
        }

        @Override
        public Kind kind() {
            return Kind.STATE;
        }
    }

    /** Changes that the receiver lacks, each a {@link RoomChange}. */
    record Changes(List<byte[]> wires) implements RoomFrame {
        public Changes {
            wires = List.copyOf(wires);
        }

        @Override
        public Kind kind() {
            return Kind.CHANGES;
        }
    }

    /** The sender has these messages on its disk. */
    record Has(NodeId room, List<MessageId.Direct> ids) implements RoomFrame {
        public Has {
            ids = List.copyOf(ids);
        }

        @Override
        public Kind kind() {
            return Kind.HAS;
        }
    }

    /** Asks for messages. */
    record Asked(List<MessageId.Direct> ids) implements RoomFrame {
        public Asked {
            ids = List.copyOf(ids);
        }

        @Override
        public Kind kind() {
            return Kind.ASKED;
        }
    }

    /** New or requested messages, each a {@link RoomMessage}. */
    record Messages(List<byte[]> wires) implements RoomFrame {
        public Messages {
            wires = List.copyOf(wires);
        }

        @Override
        public Kind kind() {
            return Kind.MESSAGES;
        }
    }

    /**
     * Asks what else there is.
     *
     * @param afterTime the sender wants nothing that was written up to this hybrid time
     */
    record Holds(NodeId room, long afterTime, List<Run> runs) implements RoomFrame {
        public Holds {
            runs = List.copyOf(runs);
        }

        @Override
        public Kind kind() {
            return Kind.HOLDS;
        }
    }

    /** Consecutive numbers of one author's messages. */
    record Run(NodeId author, long first, long last) {}

    /** Answers {@link Holds} with some further messages, or with none if the sender has no more to give. */
    record Offer(NodeId room, List<MessageId.Direct> ids) implements RoomFrame {
        public Offer {
            ids = List.copyOf(ids);
        }

        @Override
        public Kind kind() {
            return Kind.OFFER;
        }
    }
}
