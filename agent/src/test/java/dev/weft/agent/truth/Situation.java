package dev.weft.agent.truth;

import dev.weft.agent.truth.Site.Fault;
import dev.weft.controlplane.planes.PlaneKind;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is true of a site at one time.
 *
 * @param side the machines that are parted from the rest
 * @param planes of the members that have ever changed theirs
 */
record Situation(Set<Trouble> troubles, Set<Integer> side, Map<Integer, PlaneKind> planes) {
    static final Situation CALM = new Situation(Set.of(), Set.of(), Map.of());

    record Trouble(int node, Fault fault) {}

    Situation with(int node, Fault fault, boolean isOn) {
        Set<Trouble> next = new LinkedHashSet<>(troubles);
        if (isOn) {
            next.add(new Trouble(node, fault));
        } else {
            next.remove(new Trouble(node, fault));
        }
        return new Situation(next, side, planes);
    }

    Situation with(int node, PlaneKind plane) {
        Map<Integer, PlaneKind> next = new HashMap<>(planes);
        next.put(node, plane);
        return new Situation(troubles, side, next);
    }

    PlaneKind plane(int node) {
        return planes.getOrDefault(node, PlaneKind.GOSSIP);
    }

    boolean has(int node, Fault... any) {
        return Stream.of(any).anyMatch(fault -> troubles.contains(new Trouble(node, fault)));
    }

    boolean runs(int node) {
        return !has(node, Fault.KILLED, Fault.STOPPED, Fault.POWERLESS, Fault.RESTARTING);
    }

    boolean acts(int node) {
        return runs(node) && !has(node, Fault.PAUSED);
    }

    boolean isOnline(int node) {
        return !has(node, Fault.POWERLESS, Fault.UNPLUGGED, Fault.ROUTELESS);
    }

    /** Whether packets pass between the two machines. */
    boolean connects(int one, int other) {
        return isOnline(one) && isOnline(other) && side.contains(one) == side.contains(other);
    }

    /** Whether their programs can talk. */
    boolean talk(int one, int other) {
        return acts(one) && acts(other) && connects(one, other);
    }

    boolean reports(int node) {
        return plane(node) == PlaneKind.COORDINATOR;
    }

    /** Whether signs of the member's life get to the observer, by the way that its plane goes by. */
    boolean sees(int observer, int member) {
        return talk(observer, member) && (!reports(observer) || talk(observer, Site.COORDINATOR));
    }

    /** Whether the observer's plane is in a position to notice that the member is away. */
    boolean misses(int observer, int member) {
        return !talk(observer, member)
                && acts(observer)
                && (plane(observer) == PlaneKind.GOSSIP
                        || (reports(observer) && reports(member) && talk(observer, Site.COORDINATOR)));
    }

    Situation withoutPlannedStopOf(int node) {
        return with(node, Fault.STOPPED, false).with(node, Fault.RESTARTING, false);
    }
}
