package dev.weft.controlplane;

/**
 * What all members do for each other costs the square of their number. So the larger a mesh is, the longer it gathers
 * work, and a large one keeps only the tunnels that it needs.
 */
public final class MeshSize {
    /** The most members of a small mesh. */
    public static final int SMALL = 20;

    /** With this many suspects at once, the mesh may have split, and the other side is not suspected one by one. */
    public static final int SUSPECTS_OF_A_SPLIT = 3;

    private static final int MAX_THRIFT = 16;

    private MeshSize() {}

    /** Counts the dead too, so that a partition changes nothing. */
    public static int of(View view) {
        return (int) (view.members().size() - view.count(MemberStatus.LEFT) - view.count(MemberStatus.REVOKED));
    }

    /**
     * The factor by which the repair of lost entries is put off among so many members: (n / 20)³, from 1 to 16. In a
     * storm each member repairs the entries of each other one, with work that grows with their number too.
     */
    public static double thrift(int members) {
        double ratio = members / (double) SMALL;
        return Math.max(1, Math.min(MAX_THRIFT, ratio * ratio * ratio));
    }

    /**
     * How much of the load on their machines so many members may cause themselves: 0 up to 20, and rising with the
     * {@link #thrift} to 1 at 26. Whatever waits for that load to pass waits in proportion.
     */
    public static double crowding(int members) {
        return Math.min(1, thrift(members) - 1);
    }
}
