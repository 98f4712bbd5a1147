package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.AgeClock;
import java.util.List;

/** A protocol message between two chat nodes. {@link FrameCodec} defines the encoding. */
public sealed interface Frame {
    /** The kinds of frame, each with its type byte. */
    enum Kind {
        HAVE(16),
        PULL(17),
        ENTRIES(18),
        LIVE(19),
        DIRECT(20),
        RECEIPT(21),
        RECEIPT_ASKED(22),
        OUTDATED(23),
        FILES(24),
        PIECE_ASKED(25),
        PIECE(26),
        SEALED(27),
        CLAIMS(28),
        FILES_GONE(29),
        STORED(30),
        TIME(31),
        /** Any other type. */
        UNKNOWN(-1);

        private static final List<Kind> ALL = List.of(values());

        public final int type;

        Kind(int type) {
            this.type = type;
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

    Kind kind();

    /** What the sender's clock shows. One that is no answer asks for the receiver's. */
    record Time(AgeClock.Reading reading, boolean isAnswer) implements Frame {
        @Override
        public Kind kind() {
            return Kind.TIME;
        }
    }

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

        @Override
        public Kind kind() {
            return Kind.HAVE;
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
    record Stored(long first, long last, long lastShortHash) implements Frame {
        @Override
        public Kind kind() {
            return Kind.STORED;
        }
    }

    /** Asks for entries. */
    record Pull(long request, NodeId author, long first, long last) implements Frame {
        @Override
        public Kind kind() {
            return Kind.PULL;
        }
    }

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

        @Override
        public Kind kind() {
            return Kind.ENTRIES;
        }
    }

    /** An entry that the sender has just written. */
    record Live(byte[] wire) implements Frame {
        @Override
        public Kind kind() {
            return Kind.LIVE;
        }
    }

    /** A direct message, see {@link DirectMessage}. */
    record Direct(byte[] wire) implements Frame {
        @Override
        public Kind kind() {
            return Kind.DIRECT;
        }
    }

    /** A receipt, see {@link Receipt}. */
    record ReceiptGiven(byte[] wire) implements Frame {
        @Override
        public Kind kind() {
            return Kind.RECEIPT;
        }
    }

    /** Requests the receipt for one of the sender's expired direct messages, in case it was stored. */
    record ReceiptAsked(MessageId.Direct id) implements Frame {
        @Override
        public Kind kind() {
            return Kind.RECEIPT_ASKED;
        }
    }

    /** Tells the peer that it was seen with a higher start number than it uses now, so its store is an old copy. */
    record Outdated(long highestStart) implements Frame {
        @Override
        public Kind kind() {
            return Kind.OUTDATED;
        }
    }

    /** The sender has these files, complete and verified. */
    record Files(List<FileId> files) implements Frame {
        public Files {
            files = List.copyOf(files);
        }

        @Override
        public Kind kind() {
            return Kind.FILES;
        }
    }

    /** The sender has removed these files, or never had them. */
    record FilesGone(List<FileId> files) implements Frame {
        public FilesGone {
            files = List.copyOf(files);
        }

        @Override
        public Kind kind() {
            return Kind.FILES_GONE;
        }
    }

    /** Asks for a part of a file. */
    record PieceAsked(FileId file, long offset, int length) implements Frame {
        @Override
        public Kind kind() {
            return Kind.PIECE_ASKED;
        }
    }

    /** A piece of a file; empty when the sender cannot or will not supply it. */
    record Piece(FileId file, long offset, byte[] bytes) implements Frame {
        @Override
        public Kind kind() {
            return Kind.PIECE;
        }
    }

    /** A {@link RoomFrame} that only the receiver can read. */
    record Sealed(byte[] bytes) implements Frame {
        @Override
        public Kind kind() {
            return Kind.SEALED;
        }
    }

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

        @Override
        public Kind kind() {
            return Kind.CLAIMS;
        }
    }

    /** A frame of a type that this version does not know. */
    record Unknown(int type) implements Frame {
        @Override
        public Kind kind() {
            return Kind.UNKNOWN;
        }
    }
}
