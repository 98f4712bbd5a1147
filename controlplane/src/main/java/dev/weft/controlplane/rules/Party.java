package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Ranges;
import java.util.function.Function;

/** The sender or receiver in a rule. */
public sealed interface Party {
    /** The party as written in a rule. */
    String text(Function<NodeId, String> names);

    /** All current and future members and guests and, as receivers, the hosts behind routers and exits. */
    record Everybody() implements Party {
        static final String WORD = "all";

        @Override
        public String text(Function<NodeId, String> names) {
            return WORD;
        }
    }

    /** One member. */
    record One(NodeId member) implements Party {
        @Override
        public String text(Function<NodeId, String> names) {
            return names.apply(member);
        }
    }

    /** The members that have a tag. */
    record Tagged(String tag) implements Party {
        static final String PREFIX = "tag:";

        @Override
        public String text(Function<NodeId, String> names) {
            return PREFIX + tag;
        }
    }

    /** Receivers that are no members, whose router enforces the rule. */
    sealed interface Routed extends Party {}

    /** Hosts behind a router, or on the internet behind an exit. */
    record Range(IpPrefix range) implements Routed {
        @Override
        public String text(Function<NodeId, String> names) {
            return Ranges.text(range);
        }
    }

    /** Everything that is reached through an exit. */
    record Exit() implements Routed {
        public static final String WORD = "route:exit";

        @Override
        public String text(Function<NodeId, String> names) {
            return WORD;
        }
    }

    /** The members that offer a service, on that service's port only. */
    record Offering(String service) implements Party {
        static final String PREFIX = "service:";

        @Override
        public String text(Function<NodeId, String> names) {
            return PREFIX + service;
        }
    }
}
