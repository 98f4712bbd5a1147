package dev.weft.house.planted.agent.daemon;

/** Belongs to the loop by its name, and locks. */
final class KeyRotation {
    private KeyRotation() {}

    static synchronized void locked() {}
}
