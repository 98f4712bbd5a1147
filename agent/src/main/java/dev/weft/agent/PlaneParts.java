package dev.weft.agent;

import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.plane.PlaneFollower;
import dev.weft.agent.plane.PlaneKeeper;
import dev.weft.controlplane.Snapshot;

/** Adapts this machine's control planes for the daemon. */
record PlaneParts(PlaneKeeper keeper, PlaneFollower follower) implements Planes {
    PlaneParts(PlaneKeeper keeper) {
        this(keeper, new PlaneFollower(keeper));
    }

    @Override
    public PlaneControl control() {
        return keeper;
    }

    @Override
    public String trouble() {
        return keeper.trouble();
    }

    @Override
    public void look(Snapshot snapshot) {
        follower.look(snapshot);
    }

    @Override
    public void onChange(Runnable announcing) {
        keeper.planes().onChange(kind -> announcing.run());
    }

    @Override
    public void close() {
        follower.close();
    }
}
