package dev.weft.agent.world;

import java.util.Locale;

/** How a machine is connected: the kinds of {@code weft lab nat}. */
public enum Kind {
    PUBLIC,
    ONE_TO_ONE,
    PORT_FORWARD,
    EASY,
    /** Like EASY, but the one outer port for all peers is not the inner one. The lab has no word for it. */
    TRANSLATING,
    ACCEPTING,
    SYMMETRIC,
    DOUBLE,
    IPV6_ONLY,
    NO_UDP,
    DUAL_STACK;

    public static Kind of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
