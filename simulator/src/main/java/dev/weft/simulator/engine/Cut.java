package dev.weft.simulator.engine;

import java.util.BitSet;

/**
 * A partition. Several may be active at once.
 *
 * @param side the nodes on one side
 * @param oneWay whether only traffic from that side to the other is blocked
 * @param until when it ends
 */
public record Cut(BitSet side, boolean oneWay, long until) {
    public boolean separates(int from, int to, long now) {
        return now < until && (oneWay ? side.get(from) && !side.get(to) : side.get(from) != side.get(to));
    }
}
