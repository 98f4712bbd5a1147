package dev.weft.agent.decision;

import dev.weft.controlplane.ledger.plan.RequestException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the lists in the bodies of requests. */
final class RequestLists {
    private RequestLists() {}

    /** A list in a body; empty if it was left out. */
    static List<String> texts(String field, @Nullable List<@Nullable String> given) {
        return given == null
                ? List.of()
                : given.stream()
                        .map(text -> RequestException.required(field, text))
                        .toList();
    }
}
