package dev.weft.controlplane;

/** How often a test repeats itself: seldom in the gate, and in full wherever the {@link LongForm}s run. */
public final class Repeats {
    private Repeats() {}

    public static int of(int inTheGate, int inFull) {
        return Boolean.getBoolean("lab.long") ? inFull : inTheGate;
    }
}
