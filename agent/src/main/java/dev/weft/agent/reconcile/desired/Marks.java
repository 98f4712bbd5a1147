package dev.weft.agent.reconcile.desired;

import dev.weft.agent.os.network.ContainerNetworks;

/**
 * The bits of a packet's mark by which the tables tell the routing rules what they have decided. No bit is Weft's
 * alone, since Cilium and Calico use the whole upper half, so a table clears a bit before it decides.
 */
final class Marks {
    /** Lets a packet pass the rules of the mesh's interfaces. Without the routing table, no packet has it. */
    static final int ADMITTED = 0x0200_0000;

    /** Unlike {@link #ADMITTED}, only packets from members and guests get it, so other filters may trust it. */
    static final int ROUTED = ContainerNetworks.ROUTED_MARK;

    /** For connections that came in beside the exit, and whose replies therefore leave beside it. */
    static final int BESIDE_EXIT = 0x0800_0000;

    /** For IPv6 packets that came out of the mesh, so that a check of their source finds the way back there. */
    static final int FROM_MESH = 0x1000_0000;

    /** For packets that were addressed to this machine before another program translated them. */
    static final int TO_SELF = 0x2000_0000;

    /** Where Cilium says that the upper half is an identity. */
    static final int CILIUM_MAGIC = 0x0f00;

    private Marks() {}

    /** The statement that takes a bit out of the mark. */
    static String clearing(int bit) {
        return "meta mark set meta mark & 0x%x".formatted(~bit);
    }
}
