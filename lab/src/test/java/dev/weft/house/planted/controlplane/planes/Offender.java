package dev.weft.house.planted.controlplane.planes;

/** Planted: somebody whom the node plane must not know. */
public final class Offender {
    private Offender() {}
}
