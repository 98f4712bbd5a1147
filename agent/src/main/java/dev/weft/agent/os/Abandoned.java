package dev.weft.agent.os;

import java.lang.ref.Cleaner;

/**
 * Closes the connections to the kernel and to wireguard-go of an agent that has started again. They are opened on
 * demand by many parts, which keep them for as long as they exist.
 */
public final class Abandoned {
    private static final Cleaner CLEANER = Cleaner.create();

    private Abandoned() {}

    /** @param closing runs once; it must not refer to the holder */
    public static Cleaner.Cleanable closeWith(Object holder, Runnable closing) {
        return CLEANER.register(holder, closing);
    }

    /** An agent makes too little garbage for the collector to look at such old objects by itself. */
    public static void closeNow() {
        System.gc();
    }
}
