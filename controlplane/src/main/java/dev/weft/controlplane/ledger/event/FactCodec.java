package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.routing.Offer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.TreeMap;

/** Tells from the first bytes of a statement what it is about. */
public final class FactCodec {
    /** How the body of an offer begins: an array of five, and the topic. */
    private static final ByteBuffer OFFER = ByteBuffer.wrap(Arrays.copyOf(
            EventCodec.encode(new Stated(Offer.OFFERED.name(), false, "", 1, new TreeMap<>())),
            2 + Offer.OFFERED.name().length()));

    private static final int SHORT_TEXT = 0x60;
    private static final int LONG_TEXT = 0x78;
    private static final byte TRUE = (byte) 0xf5;

    private FactCodec() {}

    /** Whether the entry states an offer. It reads only the first bytes, since every pass over a feed asks this. */
    public static boolean isOffer(Entry stated) {
        ByteBuffer body = stated.bodyView().slice();
        return body.limit() > OFFER.limit() && body.limit(OFFER.limit()).equals(OFFER);
    }

    /** The same for a fact of the owners. */
    public static boolean isByOwners(Entry stated) {
        ByteBuffer body = stated.bodyView().slice();
        if (body.limit() < 3) {
            return false;
        }
        int header = Byte.toUnsignedInt(body.get(1));
        int flag = header == LONG_TEXT ? 3 + Byte.toUnsignedInt(body.get(2)) : 2 + header - SHORT_TEXT;
        return flag > 1 && flag < body.limit() && body.get(flag) == TRUE;
    }
}
