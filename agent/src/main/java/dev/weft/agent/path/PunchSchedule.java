package dev.weft.agent.path;

import dev.weft.agent.path.Flow.Range;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides how far the packets of unanswered flows may travel. A router that accepts a packet which nobody asked for
 * keeps its port for that sender, and gives the machine behind it another one, for as long as either end goes on
 * sending. So each end must open its own router before the other's first packet arrives. Where that has failed, both
 * ends fall silent until their routers forget, and begin again. They cannot talk, so they go by the time of day.
 */
final class PunchSchedule {

    static final int MAX_FLOWS = 256;
    static final int ROUND_SECONDS = 120;

    /** Linux forgets an unanswered flow after 30 s. The rest allows for clocks that differ. */
    static final int SILENT_SECONDS = 40;

    static final int OPENING_SECONDS = 10;
    static final int PAUSE_SECONDS = SILENT_SECONDS + OPENING_SECONDS;

    /** How long a flow is left to succeed by itself. */
    static final int PATIENCE_SECONDS = 45;

    /** After these rounds a symmetric NAT or a firewall is the likelier cause, and only some rounds are used. */
    static final int FIRST_ROUNDS = 3;

    static final int LATER_EVERY_ROUNDS = 8;

    private final Map<Flow, Long> sinceSeconds = new HashMap<>();

    /**
     * The range of each flow at this moment.
     *
     * @param isEarly whether the other end cannot know this machine's outer endpoint yet
     * @param usesEveryRound whether the other end may begin at any time without this one learning of it
     */
    Map<Flow, Range> at(
            Collection<Flow> unanswered, Predicate<Flow> isEarly, Predicate<Flow> usesEveryRound, long epochSeconds) {
        long round = epochSeconds / ROUND_SECONDS;
        long second = epochSeconds % ROUND_SECONDS;
        Map<Flow, Range> ranges = new LinkedHashMap<>();
        for (Flow flow : unanswered.stream().limit(MAX_FLOWS).toList()) {
            long since = sinceSeconds.merge(flow, epochSeconds, Math::min);
            long overdue = round * ROUND_SECONDS - since - PATIENCE_SECONDS;
            boolean beginsAgain = overdue >= 0
                    && (overdue / ROUND_SECONDS < FIRST_ROUNDS
                            || round % LATER_EVERY_ROUNDS == 0
                            || usesEveryRound.test(flow));
            if (beginsAgain && second < PAUSE_SECONDS) {
                ranges.put(flow, second < SILENT_SECONDS ? Range.NOWHERE : Range.OWN_ROUTER);
            } else {
                ranges.put(flow, isEarly.test(flow) ? Range.OWN_ROUTER : Range.PEER);
            }
        }
        sinceSeconds.keySet().retainAll(ranges.keySet());
        return ranges;
    }
}
