package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The offered routes and exits.
 *
 * @param exit the exit that this machine has chosen first; null for none
 * @param fallbacks the exits that take over from it, in that order
 * @param declined the ranges and addresses that this machine has declined
 * @param preferred the hosts for which it prefers a route to its own network
 * @param notes what keeps any of this from working
 * @param remarks those of the notes that call for no action
 */
public record RoutesJson(
        List<RouteJson> routes,
        @Nullable NamedNodeJson exit,
        List<NamedNodeJson> fallbacks,
        List<String> declined,
        List<String> preferred,
        List<String> notes,
        List<String> remarks) {
    public static final String UNAPPROVED = "unapproved";
    public static final String CARRYING = "carrying";
    /** It would take over from the router or the exit that carries the traffic. */
    public static final String STANDBY = "standby";
    /** An approved exit that this machine has not chosen. */
    public static final String AVAILABLE = "available";
    /** An approved route that this machine has not set up through any router yet. */
    public static final String PENDING = "pending";

    /** The tunnel to its router is down. */
    public static final String UNREACHABLE = "unreachable";

    public static final String BLOCKED = "blocked";
    public static final String OWN = "own";
    public static final String LOCAL = "local";
    public static final String DECLINED = "declined";

    /**
     * One member's offer.
     *
     * @param range what the members address, or {@code exit}
     * @param lan the real addresses, if they are others
     * @param state what it means for this machine: one of the constants above
     * @param approvedBy null until an owner has approved it
     * @param entries those of the offer and of the approval
     */
    public record RouteJson(
            String range,
            @Nullable String lan,
            boolean masquerade,
            NamedNodeJson router,
            String state,
            @Nullable NamedNodeJson approvedBy,
            List<String> entries) {}

    /**
     * Offers, approves or removes a route, or chooses an exit.
     *
     * @param range a range, or {@code exit}
     * @param node the router or the exit
     * @param as the range under which the members reach it
     * @param fallbacks the exits that take over from that one
     */
    public record Request(
            @Nullable String range,
            @Nullable String node,
            @Nullable String as,
            @Nullable Boolean masquerade,

            @Nullable List<String> fallbacks) {
        public Request(
                @Nullable String range, @Nullable String node, @Nullable String as, @Nullable Boolean masquerade) {
            this(range, node, as, masquerade, null);
        }
    }

    /** Declines, prefers or resets a range or a host. */
    public record Choice(@Nullable String range) {}
}
