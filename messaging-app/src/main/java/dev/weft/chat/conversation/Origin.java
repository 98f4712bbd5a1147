package dev.weft.chat.conversation;

import java.util.Locale;

/** How a group message reached this node. */
public enum Origin {
    /** Written here. */
    WRITTEN,
    /** Pushed by its author when it was written. */
    LIVE,
    /** Requested from a peer because it was missing. */
    RECOVERED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
