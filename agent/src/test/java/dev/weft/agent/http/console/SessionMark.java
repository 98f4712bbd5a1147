package dev.weft.agent.http.console;

import dev.weft.controlplane.identity.NodeId;
import io.javalin.http.Context;
import java.util.List;

/** What {@link Admission} notes on a request that it has admitted for a device. */
public record SessionMark(NodeId id, String name) {
    public void putOn(Context context) {
        context.attribute(Admission.DEVICE, new Device(id, name, null, List.of()));
    }
}
