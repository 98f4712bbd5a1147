package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members that can receive guests.
 *
 * @param gateways the most suitable first
 */
public record GatewaysJson(List<Candidate> gateways) {
    /**
     * One of them.
     *
     * @param reachable whether a device outside its network can reach it; null if it does not say
     * @param evidence why, as a predicate such as "has a public address"
     */
    public record Candidate(
            String id,
            String name,
            boolean self,
            boolean online,
            @Nullable Boolean reachable,
            String evidence) {}
}
