package dev.weft.controlplane.routing;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Map;
import java.util.Optional;

/** Where a member receives its guests. They have a key and a port of their own, which outlast a rotation of its key. */
public record Gateway(PublicKey32 key, int port) {
    public static final String KEY = "guests";

    public static final Topic<Gateway> TOPIC = new Topic<>(
            "gateway",
            false,
            gateway -> Map.of("key", gateway.key().toString(), "port", Integer.toString(gateway.port())),
            (key, fields) -> new Gateway(
                    PublicKey32.parse(Topic.required(fields, "key")),
                    Integer.parseInt(Topic.required(fields, "port"))));

    public static Optional<Gateway> of(NodeId member, View view) {
        return view.facts().statedBy(member, TOPIC, KEY);
    }
}
