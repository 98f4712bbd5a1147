package dev.weft.agent.cli.inventory;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an inventory says of one machine. Null stands for what it does not mention.
 *
 * @param name as the members call it, or would
 * @param id its present identity; null if it is in no network
 * @param unasked whether the machine itself was not heard, so that its name is a guess
 * @param replace whether it may take the place of a dead member of its name
 * @param settings null to leave the file alone; else what an earlier inventory has set, and this one lacks, is unset
 * @param withdrawn the ranges whose offers it has just withdrawn
 * @param exit the member that it uses as its exit, or {@code none}
 * @param prune whether its settings and offers that are not mentioned go
 */
record Host(
        String name,
        @Nullable String id,
        boolean unasked,
        boolean absent,
        boolean replace,
        @Nullable Boolean admin,
        @Nullable Boolean owner,
        @Nullable Map<String, @Nullable Object> settings,
        List<Route> routes,
        List<String> withdrawn,
        @Nullable Boolean offersExit,
        @Nullable String exit,
        boolean prune) {
    static final String NONE = "none";

    Host {
        name = Objects.requireNonNullElse(name, "");
        routes = Objects.requireNonNullElse(routes, List.of());
        withdrawn = Objects.requireNonNullElse(withdrawn, List.of());
    }

    /** Its routes, and its exit if it is to be one. */
    List<Route> offers() {
        return Stream.concat(routes.stream(), Boolean.TRUE.equals(offersExit) ? Stream.of(Route.EXIT) : Stream.of())
                .toList();
    }

    void requireValidRoutes() {
        for (Route route : routes) {
            if (!route.equals(Route.EXIT)) {
                Stream.of(route.range(), route.as()).filter(Objects::nonNull).forEach(Ranges::parse);
            }
        }
    }

    boolean statesName() {
        return settings != null && settings.get("name") != null;
    }

    /** As for {@code weft route add}. */
    record Route(String range, @Nullable String as, boolean siteToSite) {
        static final Route EXIT = new Route(Offer.EXIT_KEY, null, false);

        Route {
            Objects.requireNonNull(range, "a route needs a range");
        }

        /** The range as the agent lists it. */
        String key() {
            return equals(EXIT) ? range : Ranges.text(Ranges.parse(as == null ? range : as));
        }

        boolean is(RoutesJson.RouteJson offered) {
            return offered.range().equals(key())
                    && (equals(EXIT)
                            || (offered.masquerade() != siteToSite
                                    && Objects.requireNonNullElse(offered.lan(), offered.range())
                                            .equals(Ranges.text(Ranges.parse(range)))));
        }

        static String text(String key) {
            return key.equals(Offer.EXIT_KEY) ? "the exit" : "the route to " + key;
        }
    }
}
