package dev.weft.agent.decision.json;

import dev.weft.agent.rendezvous.RendezvousControl;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The owners' decision about the rendezvous, and whom this machine is looking for.
 *
 * @param bootstrap each as HOST:PORT, or the one word {@code public}; empty while the rendezvous is off
 * @param suggested whether it is off although no member announces a public address, a name or a URL
 * @param tooOld always null; programs of version 0.8 expect the field
 */
public record RendezvousJson(
        boolean on,
        List<NamedNodeJson> anchors,
        List<String> bootstrap,
        boolean suggested,
        @Nullable String tooOld,
        List<RendezvousControl.SearchJson> searches) {

    /** The body of {@code POST /v1/rendezvous}. A field that is left out keeps its value. */
    public record Request(
            @Nullable List<@Nullable String> anchors,
            @Nullable List<@Nullable String> bootstrap) {}
}
