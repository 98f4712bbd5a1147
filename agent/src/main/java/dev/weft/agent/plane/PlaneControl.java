package dev.weft.agent.plane;

/**
 * Lets the HTTP interface query and switch an agent's control plane. Calls may come from any thread and may take
 * seconds.
 */
public interface PlaneControl {
    PlaneJson state();

    /** Compares the requested plane with the current one, without changing anything. */
    PlaneCheckJson check(PlaneRequestJson request);

    /** Returns when the other plane leads, or throws and leaves the old one in place. */
    PlaneJson use(PlaneRequestJson request);

    /** Exports all members as a file signed by this machine. */
    String export();
}
