package dev.weft.controlplane.rules;

import java.util.Locale;

/** A transport protocol that has ports. */
public enum Protocol {
    TCP,
    UDP;

    /** The name in rules and in nftables. */
    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }
}
