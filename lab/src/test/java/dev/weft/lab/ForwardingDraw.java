package dev.weft.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * How the hosts of a {@link ForwardingLab} are set up.
 *
 * @param narrow whether the link behind the site's own gateway takes only 1,380 bytes
 * @param hotel whether the user is in a network with the range of the site
 */
record ForwardingDraw(
        Host router,
        Host exit,
        Host user,
        Terms terms,
        boolean narrow,
        boolean hotel,
        boolean usesExit,
        List<String> rules) {
    static final ForwardingDraw PLAIN =
            new ForwardingDraw(Host.PLAIN, Host.PLAIN, Host.PLAIN, Terms.MASQUERADE, false, false, false, List.of());

    private static final List<String> SENDERS = List.of("node1", "node2", "node3", "phone", "all");
    private static final List<String> RECEIVERS = List.of(
            "route:exit",
            "192.168.1.0/24",
            "192.168.1.20",
            "10.201.1.0/24",
            "192.168.7.0/24",
            "node2",
            "node1",
            "phone",
            "all");

    /** How the site is offered. */
    enum Terms {
        MASQUERADE,
        SITE_TO_SITE,
        MAPPED
    }

    /** The default routes, the preferred one first. */
    enum Uplinks {
        FIRST,
        SECOND,
        FIRST_AND_SECOND,
        SECOND_AND_FIRST,
        UNPLUGGED_SECOND_AND_FIRST,
        NONE
    }

    /**
     * @param selector of a routing rule for a table with a default route; empty for none, and "all" for a VPN's rules
     * @param priority of that rule
     */
    record Host(Uplinks uplinks, String selector, int priority, int rpFilter, boolean forwards, boolean forwardsIpv6) {
        static final Host PLAIN = new Host(Uplinks.FIRST, "", 0, 0, false, true);

        Host with(Uplinks other) {
            return new Host(other, selector, priority, rpFilter, forwards, forwardsIpv6);
        }

        Host withRule(String otherSelector, int otherPriority) {
            return new Host(uplinks, otherSelector, otherPriority, rpFilter, forwards, forwardsIpv6);
        }

        static Host of(RandomGenerator random, List<Uplinks> uplinks) {
            return new Host(
                    any(random, uplinks),
                    any(
                            random,
                            List.of(
                                    "",
                                    "",
                                    "all",
                                    "from 192.168.1.0/24",
                                    "from 10.0.0.0/8",
                                    "from 198.19.50.0/24",
                                    "iif lan0")),
                    any(random, List.of(3, 100, 6_000)),
                    random.nextInt(3),
                    random.nextBoolean(),
                    random.nextInt(4) > 0);
        }

        /** Whether an exit on it has a way to the internet for certain. */
        boolean isOnline() {
            return uplinks != Uplinks.NONE && uplinks != Uplinks.UNPLUGGED_SECOND_AND_FIRST;
        }
    }

    static ForwardingDraw of(RandomGenerator random) {
        List<String> rules = new ArrayList<>();
        for (int lines = random.nextBoolean() ? 0 : 1 + random.nextInt(4); lines > 0; lines--) {
            rules.add(any(random, List.of("allow ", "allow ", "deny ")) + any(random, SENDERS) + " to "
                    + any(random, RECEIVERS) + any(random, List.of("", "", " port 7100", " port 22")));
        }
        if (!rules.isEmpty()) {
            rules.add(any(random, List.of("default allow", "default deny")));
        }
        return new ForwardingDraw(
                Host.of(random, List.of(Uplinks.values())),
                Host.of(random, List.of(Uplinks.values())),
                Host.of(random, List.of(Uplinks.FIRST, Uplinks.FIRST, Uplinks.NONE)),
                any(random, List.of(Terms.values())),
                random.nextBoolean(),
                random.nextInt(3) == 0,
                random.nextBoolean(),
                rules);
    }

    private static <T> T any(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    ForwardingDraw with(Host otherRouter, Host otherExit, Host otherUser) {
        return new ForwardingDraw(otherRouter, otherExit, otherUser, terms, narrow, hotel, usesExit, rules);
    }

    ForwardingDraw with(Terms otherTerms, boolean isNarrow, boolean isInHotel) {
        return new ForwardingDraw(router, exit, user, otherTerms, isNarrow, isInHotel, usesExit, rules);
    }

    ForwardingDraw usingExit(String... lines) {
        return new ForwardingDraw(router, exit, user, terms, narrow, hotel, true, List.of(lines));
    }
}
