package dev.weft.house.planted.controlplane.nodeplane;

/** Planted: knows what its place must not know. */
public final class Offender {

    private Offender() {}

    public static Class<?>[] known() {
        return new Class<?>[] {
            dev.weft.house.planted.controlplane.encoding.Offender.class,
            dev.weft.house.planted.controlplane.planes.Offender.class
        };
    }
}
