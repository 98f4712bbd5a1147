package dev.weft.lab;

import dev.weft.lab.process.LabFolder;

/**
 * The lab of a test; closing it removes the lab. {@link WithLab} makes one for a whole class, and {@link LivingNetwork}
 * and {@link NatLab} add what their scenarios need.
 */
class TestLab implements AutoCloseable {
    /** What runs when the lab is up. */
    enum Start {
        /** Only the hosts and their cables. */
        HOSTS,
        /** An agent in each host; all see each other alive. */
        AGENTS,
        /** Agents and chat daemons, which are connected to each other. */
        CHATS,
        /** Agents that use a coordinator on one more host. */
        COORDINATOR
    }

    final LabFolder folder;
    final Mesh mesh;
    Lab lab;

    TestLab(String name, int nodes, Start start) {
        folder = TestLabs.folder(name);
        lab = start == Start.HOSTS
                ? LabUp.bareHosts(folder, nodes, Figures::report)
                : LabUp.run(folder, nodes, start == Start.CHATS, start == Start.COORDINATOR, Figures::report);
        mesh = new Mesh(lab);
    }

    @Override
    public void close() {
        // A timeout's interrupt would end the wait for the processes, and leave the lab in the next test's way.
        boolean wasInterrupted = Thread.interrupted();
        LabDown.run(folder);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
