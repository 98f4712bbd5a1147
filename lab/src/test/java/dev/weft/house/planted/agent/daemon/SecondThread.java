package dev.weft.house.planted.agent.daemon;

/** Calls what only the loop may. */
final class SecondThread {
    private SecondThread() {}

    static void reachIn() {
        KeyRotation.locked();
    }
}
