package dev.weft.simulator.scale.network;

/** What a node shows of another one. */
public enum Shown {
    ALIVE(0),
    SUSPECT(1),
    DEAD(2);

    /** For arrays of bytes. */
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
