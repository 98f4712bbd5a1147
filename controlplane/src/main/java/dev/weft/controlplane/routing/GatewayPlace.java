package dev.weft.controlplane.routing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * Where a gateway is, for the sake of the guests whose {@link DialledAddress} is unknown.
 *
 * @param isNamed whether it has had a DNS name for as long as it has had these guests or this address
 * @param missed has a bit set for the number of each such guest that has not connected since the gateway moved
 */
public record GatewayPlace(InetAddress address, boolean isNamed, BigInteger missed) {
    private static final int HEXADECIMAL = 16;

    /** The key is {@link Gateway#KEY}. */
    public static final Topic<GatewayPlace> TOPIC = new Topic<>(
            "gateway-place",
            false,
            place -> Map.of(
                    "address",
                    place.address.getHostAddress(),
                    "named",
                    Boolean.toString(place.isNamed),
                    "missed",
                    place.missed.toString(HEXADECIMAL)),
            (key, fields) -> new GatewayPlace(
                    Endpoint.parseAddress(Topic.required(fields, "address")),
                    Boolean.parseBoolean(fields.get("named")),
                    new BigInteger(Topic.required(fields, "missed"), HEXADECIMAL)));

    /** What a member has stated. */
    public static Optional<GatewayPlace> of(NodeId member, View view) {
        return view.facts().statedBy(member, TOPIC, Gateway.KEY);
    }

    /** Whether the guest has not connected since the gateway moved. */
    public boolean misses(Guest guest) {
        return missed.testBit(guest.number());
    }
}
