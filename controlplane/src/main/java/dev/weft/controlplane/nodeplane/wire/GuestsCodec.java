package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.nodeplane.wire.Message.Guests;
import java.util.ArrayList;
import java.util.List;

/** The field of {@link Guests}: {@code [[key, handshake, connected], …]}. */
final class GuestsCodec {
    private static final long MAX_NUMBER = 0xffffffffL;

    private GuestsCodec() {}

    static void encode(CborWriter writer, Guests message) {
        writer.array(message.guests().size());
        for (Guests.Seen guest : message.guests()) {
            writer.array(3)
                    .number(guest.key())
                    .number(guest.contact().latestHandshakeSeconds())
                    .number(guest.contact().isConnected() ? 1 : 0)
                    .end();
        }
        writer.end();
    }

    static Guests decode(CborReader reader) throws MalformedException {
        int size = reader.array(0, Guests.MAX_GUESTS);
        List<Guests.Seen> guests = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            reader.array(3);
            guests.add(new Guests.Seen(
                    reader.number(0, MAX_NUMBER),
                    new GuestContact(reader.number(0, MAX_NUMBER), reader.number(0, 1) == 1)));
            reader.end();
        }
        reader.end();
        return new Guests(guests);
    }
}
