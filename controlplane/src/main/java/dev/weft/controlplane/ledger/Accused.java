package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads whom an accusation is against, without decoding it. Most entries of a long ledger are accusations that were
 * refuted long ago, and this is enough to pass over them. Nothing else may rest on it, since it checks nothing.
 */
final class Accused {
    /** Both kinds begin with the CBOR headers of two arrays and of the id. Then come the id and the number. */
    private static final int ID_AT = 3;

    private static final int NUMBER_AT = ID_AT + NodeId.BYTES;

    /** A CBOR number below this is its own header. This and the next headers announce 1, 2, 4 and 8 bytes. */
    private static final int ONE_BYTE_FOLLOWS = 24;

    private Accused() {}

    static boolean isAccusation(Entry entry) {
        return entry.kind() == EventCodec.SUSPECTED || entry.kind() == EventCodec.DEAD;
    }

    /** The first entry of the accused incarnation, if the entry is a well-formed accusation; otherwise anything. */
    static Optional<EntryRef> in(Entry entry) {
        if (!isAccusation(entry)) {
            return Optional.empty();
        }
        ByteBuffer body = entry.bodyView();
        if (body.remaining() <= NUMBER_AT + Long.BYTES) {
            return Optional.empty();
        }
        body.position(body.position() + ID_AT);
        NodeId node = new NodeId(body.getLong(), body.getLong());
        byte header = body.get();
        long sequence = switch (header - ONE_BYTE_FOLLOWS) {
            case 0 -> Byte.toUnsignedLong(body.get());
            case 1 -> Short.toUnsignedLong(body.getShort());
            case 2 -> Integer.toUnsignedLong(body.getInt());
            case 3 -> body.getLong();
            default -> header;
        };
        return sequence < 1 ? Optional.empty() : Optional.of(new EntryRef(node, sequence));
    }
}
