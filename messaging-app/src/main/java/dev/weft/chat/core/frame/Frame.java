package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.AgeClock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A protocol message between two chat nodes. {@link FrameCodec} defines the encoding. */
public sealed interface Frame {
    /** The kinds of frame, each with its type byte. */
    enum Kind {
        HAVE(16, Have.class),
        PULL(17, Pull.class),
        ENTRIES(18, Entries.class),
        LIVE(19, Live.class),
        DIRECT(20, Direct.class),
        RECEIPT(21, ReceiptGiven.class),
        RECEIPT_ASKED(22, ReceiptAsked.class),
        OUTDATED(23, Outdated.class),
        FILES(24, Files.class),
        PIECE_ASKED(25, PieceAsked.class),
        PIECE(26, Piece.class),
        SEALED(27, Sealed.class),
        CLAIMS(28, Claims.class),
        FILES_GONE(29, FilesGone.class),
        STORED(30, Stored.class),
        TIME(31, Time.class),
        /** Any other type. */
        UNKNOWN(-1, Unknown.class);

        private static final Map<Class<?>, Kind> BY_CLASS =
                Stream.of(values()).collect(Collectors.toMap(kind -> kind.recordClass, kind -> kind));
        private static final List<Kind> ALL = List.of(values());

        public final int type;
        private final Class<? extends Frame> recordClass;

        Kind(int type, Class<? extends Frame> recordClass) {
            this.type = type;
            this.recordClass = recordClass;
        }

        static Kind of(int type) {
            for (Kind kind : ALL) {
                if (kind.type == type) {
                    return kind;
                }
            }
            return UNKNOWN;
        }
    }

    default Kind kind() {
        return Objects.requireNonNull(Kind.BY_CLASS.get(getClass()));
    }

    /** What the sender's clock shows. One that is no answer asks for the receiver's. */
    record Time(AgeClock.Reading reading, boolean isAnswer) implements Frame {}

    /**
     * Lists the entries that the sender has on disk.
     *
     * @param isComplete if true, the sender has nothing by unlisted authors; if false, earlier reports about them still
     *     apply
     */
    record Have(boolean isComplete, List<Held> feeds) implements Frame {
        public Have {
            feeds = List.copyOf(feeds);
        }
    }

    /**
     * The entries held for one author.
     *
     * @param base the sender will never have lower numbers again
     * @param held the newest {@link ChatLimits#MAX_RANGES_PER_AUTHOR} ranges that the sender has
     */
    record Held(NodeId author, long base, Ranges held) {}

    /** The sender has these entries of the receiver on disk. Each follows the one before, so one hash covers them. */
    record Stored(long first, long last, long lastShortHash) implements Frame {}

    /** Asks for entries. */
    record Pull(long request, NodeId author, long first, long last) implements Frame {}

    /**
     * The response to a {@link Pull}: all requested entries that the sender has, up to {@code coveredTo}.
     *
     * @param base the sender's base for this feed
     * @param coveredTo entries beyond this number must be requested again
     */
    record Entries(long request, long base, long coveredTo, List<byte[]> wires) implements Frame {
        public Entries {
            wires = List.copyOf(wires);
        }
    }

    /** An entry that the sender has just written. */
    record Live(byte[] wire) implements Frame {}

    /** A direct message, see {@link DirectMessage}. */
    record Direct(byte[] wire) implements Frame {}

    /** A receipt, see {@link Receipt}. */
    record ReceiptGiven(byte[] wire) implements Frame {}

    /** Requests the receipt for one of the sender's expired direct messages, in case it was stored. */
    record ReceiptAsked(MessageId.Direct id) implements Frame {}

    /** Tells the peer that it was seen with a higher start number than it uses now, so its store is an old copy. */
    record Outdated(long highestStart) implements Frame {}

    /** The sender has these files, complete and verified. */
    record Files(List<FileId> files) implements Frame {
        public Files {
            files = List.copyOf(files);
        }
    }

    /** The sender has removed these files, or never had them. */
    record FilesGone(List<FileId> files) implements Frame {
        public FilesGone {
            files = List.copyOf(files);
        }
    }

    /** Asks for a part of a file. */
    record PieceAsked(FileId file, long offset, int length) implements Frame {}

    /** A piece of a file; empty when the sender cannot or will not supply it. */
    record Piece(FileId file, long offset, byte[] bytes) implements Frame {}

    /** A {@link RoomFrame} that only the receiver can read. */
    record Sealed(byte[] bytes) implements Frame {}

    /**
     * Machines' claims about their users.
     *
     * @param digest a digest of all claims that the sender has; 0 when more claims follow
     * @param wires some of them, see {@link PersonClaim}
     */
    record Claims(long digest, List<byte[]> wires) implements Frame {
        public Claims {
            wires = List.copyOf(wires);
        }
    }

    /** A frame of a type that this version does not know. */
    record Unknown(int type) implements Frame {}
}
