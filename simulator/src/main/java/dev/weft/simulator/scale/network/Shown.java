package dev.weft.simulator.scale.network;

/** The status that one node shows for another. */
public enum Shown {
    ALIVE(0),
    SUSPECT(1),
    DEAD(2);

    /** The encoding used in byte arrays. */
    public final byte code;

    Shown(int code) {
        this.code = (byte) code;
    }

    public static Shown of(byte code) {
        return switch (code) {
            case 0 -> ALIVE;
            case 1 -> SUSPECT;
            default -> DEAD;
        };
    }
}
