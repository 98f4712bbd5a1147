package dev.weft.agent.os;

public final class UnderlayUser {
    public static final int NONE = 0;

    private UnderlayUser() {}

    public static int id() {
        return LibC.geteuid() == 0 ? 65_535 : LibC.geteuid();
    }
}
