package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.MessageId;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A protocol message about rooms between two members. {@link RoomFrameCodec} encodes it and {@link PairSealing} seals
 * it.
 */
public sealed interface RoomFrame {
    /** The kinds of frame, each with its number on the wire. */
    enum Kind {
        STATE(0, State.class),
        CHANGES(1, Changes.class),
        HAS(2, Has.class),
        ASKED(3, Asked.class),
        MESSAGES(4, Messages.class),
        HOLDS(5, Holds.class),
        OFFER(6, Offer.class);

        private static final Map<Class<?>, Kind> BY_CLASS =
                Stream.of(values()).collect(Collectors.toMap(kind -> kind.recordClass, kind -> kind));

        final int number;
        private final Class<? extends RoomFrame> recordClass;

        Kind(int number, Class<? extends RoomFrame> recordClass) {
            this.number = number;
            this.recordClass = recordClass;
        }

        static Optional<Kind> of(long number) {
            return Stream.of(values()).filter(kind -> kind.number == number).findFirst();
        }
    }

    default Kind kind() {
        return Objects.requireNonNull(Kind.BY_CLASS.get(getClass()));
    }

    /**
     * A summary of the sender's state of a room, for comparison.
     *
     * @param changes hashes of the changes that the sender knows and the receiver may see
     * @param messages a hash over the ids of all messages that both may read; 0 in an answer that found them to differ
     * @param isAnswer whether this responds to another summary, and so needs no response
     */
    record State(NodeId room, List<NodeId> changes, long messages, boolean isAnswer) implements RoomFrame {
        public State {
            changes = List.copyOf(changes);
        }
    }

    /** Changes that the receiver lacks, each a {@link RoomChange}. */
    record Changes(List<byte[]> wires) implements RoomFrame {
        public Changes {
            wires = List.copyOf(wires);
        }
    }

    /** The sender has these messages on its disk. */
    record Has(NodeId room, List<MessageId.Direct> ids) implements RoomFrame {
        public Has {
            ids = List.copyOf(ids);
        }
    }

    /** Asks for messages. */
    record Asked(List<MessageId.Direct> ids) implements RoomFrame {
        public Asked {
            ids = List.copyOf(ids);
        }
    }

    /** New or requested messages, each a {@link RoomMessage}. */
    record Messages(List<byte[]> wires) implements RoomFrame {
        public Messages {
            wires = List.copyOf(wires);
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
    }

    /** Consecutive numbers of one author's messages. */
    record Run(NodeId author, long first, long last) {}

    /** Answers {@link Holds} with some further messages, or with none if the sender has no more to give. */
    record Offer(NodeId room, List<MessageId.Direct> ids) implements RoomFrame {
        public Offer {
            ids = List.copyOf(ids);
        }
    }
}
