package dev.weft.controlplane;

/**
 * A small mesh does everything at once. In a large one that would cost the square of its size, so it gathers changes,
 * repeats less, and keeps only the tunnels that it needs.
 */
public final class MeshSize {
    /** The most members of a small mesh. */
    public static final int SMALL = 20;

    /** With this many suspects at once, the mesh may have split, and the other side is not suspected one by one. */
    public static final int SUSPECTS_OF_A_SPLIT = 3;

    private MeshSize() {}

    /** Counts the dead too, so that a partition changes nothing. */
    public static int of(View view) {
        return (int) (view.members().size() - view.count(MemberStatus.LEFT) - view.count(MemberStatus.REVOKED));
    }

    public static boolean isLarge(View view) {
        return of(view) > SMALL;
    }
}
