package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;

/** What one chat node says to another. {@link FrameCodec} has their form. */
public sealed interface Frame {
    /** The kinds of frames, with the types that stand in them. */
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
        /** Of any other type. */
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

    /**
     * What the sender has on its disk.
     *
     * @param isComplete whether it has nothing of authors that are not named; else they are as they were said before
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
     * Of one author.
     *
     * @param base it will never again have lower numbers
     * @param held the newest {@link ChatLimits#MAX_RANGES_PER_AUTHOR} ranges of what it has
     */
    record Held(NodeId author, long base, Ranges held) {}

    /** Asks for entries. */
    record Pull(long request, NodeId author, long first, long last) implements Frame {
        @Override
        public Kind kind() {
            return Kind.PULL;
        }
    }

    /**
     * Answers a {@link Pull}: of what was asked for, up to a number, the sender has exactly these.
     *
     * @param base of this feed there
     * @param coveredTo what was asked for beyond it is to be asked for again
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

    /** An own entry, just written. */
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

    /** A receipt, see {@link dev.weft.chat.core.Receipt}. */
    record ReceiptGiven(byte[] wire) implements Frame {
        @Override
        public Kind kind() {
            return Kind.RECEIPT;
        }
    }

    /** Asks for the receipt of a direct message of the sender's that has expired, in case it was stored. */
    record ReceiptAsked(MessageId.Direct id) implements Frame {
        @Override
        public Kind kind() {
            return Kind.RECEIPT_ASKED;
        }
    }

    /** The other side was seen with a higher start number than it uses: its disk is an old copy. */
    record Outdated(long highestStart) implements Frame {
        @Override
        public Kind kind() {
            return Kind.OUTDATED;
        }
    }

    /** The sender has these files, whole and checked. */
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

    /** A part of a file; empty when the sender does not give it. */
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
     * What machines say of the persons at them.
     *
     * @param digest of all such claims that the sender has; 0 when more of them follow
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

    /** Of a type that this version does not know. */
    record Unknown(int type) implements Frame {
        @Override
        public Kind kind() {
            return Kind.UNKNOWN;
        }
    }
}
