package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import java.util.List;

/** The rules in the words of ufw, which saves each one. */
record Ufw() implements Manager {
    @Override
    public String name() {
        return "ufw";
    }

    @Override
    public List<Change> open(List<Opening> openings) {
        return openings.stream()
                .<Change>map(opening -> Change.Run.of("ufw " + rule(opening)))
                .distinct()
                .toList();
    }

    private static String rule(Opening opening) {
        if (opening instanceof Opening.Port port) {
            return "allow " + port.number() + "/" + port.protocol();
        } else if (opening instanceof Opening.Input input) {
            return "allow in on " + input.name();
        } else if (opening instanceof Opening.Resolver resolver) {
            return "allow in on " + resolver.name() + " to any port " + resolver.port();
        } else if (opening instanceof Opening.From from) {
            return "route allow in on " + from.name();
        } else if (opening instanceof Opening.Site site) {
            return "route allow out on " + site.name() + " from " + site.lan();
        }
        // ufw has no word for replies, and passes them unless its before.rules were edited.
        return "route allow out on " + ((Opening.Replies) opening).name();
    }

    @Override
    public boolean saves() {
        return true;
    }
}
