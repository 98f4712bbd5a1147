package dev.weft.controlplane.routing;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a member receives its guests. They have a key and a port of their own, which outlast a rotation of its key.
 *
 * @param received has a bit set for the number of each guest whose peer is in place; null in the facts of early
 *     versions
 */
public record Gateway(PublicKey32 key, int port, @Nullable BigInteger received) {
    public static final String KEY = "guests";

    private static final String RECEIVED = "received";
    private static final int HEXADECIMAL = 16;

    public static final Topic<Gateway> TOPIC = new Topic<>(
            "gateway",
            false,
            Gateway::fields,
            (key, fields) -> new Gateway(
                    PublicKey32.parse(Topic.required(fields, "key")),
                    Integer.parseInt(Topic.required(fields, "port")),
                    fields.containsKey(RECEIVED) ? new BigInteger(fields.get(RECEIVED), HEXADECIMAL) : null));

    public static Gateway receiving(PublicKey32 key, int port, Collection<Guest> guests) {
        BigInteger numbers = BigInteger.ZERO;
        for (Guest guest : guests) {
            numbers = numbers.setBit(guest.number());
        }
        return new Gateway(key, port, numbers);
    }

    public static Optional<Gateway> of(NodeId member, View view) {
        return view.facts().statedBy(member, TOPIC, KEY);
    }

    /** Whether the gateway has confirmed that it receives this guest at its port. */
    public boolean receives(Guest guest) {
        return received != null && received.testBit(guest.number());
    }

    private Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(Map.of("key", key.toString(), "port", Integer.toString(port)));
        if (received != null) {
            fields.put(RECEIVED, received.toString(HEXADECIMAL));
        }
        return fields;
    }
}
