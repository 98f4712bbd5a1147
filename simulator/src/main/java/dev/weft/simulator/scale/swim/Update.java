package dev.weft.simulator.scale.swim;

import dev.weft.simulator.scale.network.Shown;

/**
 * One SWIM membership update.
 *
 * @param from the node that reported it
 */
record Update(Shown state, int node, int incarnation, int from) {
    /** The approximate size of memberlist's equivalent message with 9-character names, including compound framing. */
    int bytes() {
        return state == Shown.ALIVE ? 66 : 46;
    }
}
