package dev.weft.agent;

import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.testing.FakePlanes;
import dev.weft.controlplane.Snapshot;

/** Stub control planes that never change. */
final class FakePlaneParts implements Planes {
    @Override
    public PlaneControl control() {
        return new FakePlanes();
    }

    @Override
    public String trouble() {
        return "";
    }

    @Override
    public void look(Snapshot snapshot) {}

    @Override
    public void onChange(Runnable announcing) {}

    @Override
    public void close() {}
}
