package dev.weft.agent.cli.text;

import dev.weft.controlplane.identity.NodeId;

/** Shortens an entry reference for display. */
public final class ShortRef {
    private ShortRef() {}

    /** {@code AUTHOR/SEQUENCE} with the first characters of the author only. */
    public static String of(String entry) {
        int slash = entry.indexOf('/');
        return slash <= NodeId.SHORT_LENGTH ? entry : entry.substring(0, NodeId.SHORT_LENGTH) + entry.substring(slash);
    }
}
