package dev.weft.agent.reconcile;

import dev.weft.agent.testing.SampleFacts;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Something that node 1 of three is or does. A machine has any set of these; with none it is a plain member. */
enum Role {
    /** The rules keep node 3 from port 22, and from this machine's network. */
    RESTRICTING,
    /** Node 3 is revoked. */
    REVOKING,
    RELAY,
    ROUTER,
    /** Node 2 routes a range. */
    ROUTE_USER,
    EXIT,
    /** Node 2 is the exit. */
    EXIT_USER,
    GATEWAY,
    SECOND_GUEST,
    /** The interface is called mesh0. */
    RENAMED,
    /** After {@code weft down}. */
    DOWN;

    static final NodeId SELF = Worlds.node(1);
    static final NodeId SECOND = Worlds.node(2);
    static final NodeId THIRD = Worlds.node(3);
    static final Offer OWN_LAN = offer("192.168.1.0/24");
    static final Offer REMOTE_LAN = offer("192.168.4.0/24");

    static Offer offer(String range) {
        return new Offer(Ranges.parse(range), Ranges.parse(range), true);
    }

    /** A set that a machine can have. */
    static Set<Role> random(RandomGenerator random) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (Role role : values()) {
            if (random.nextInt(role == DOWN ? 10 : 3) == 0) {
                roles.add(role);
            }
        }
        if (roles.contains(EXIT) && roles.contains(EXIT_USER)) {
            roles.remove(random.nextBoolean() ? EXIT : EXIT_USER);
        }
        return roles;
    }

    static String interfaceName(Set<Role> roles) {
        return roles.contains(RENAMED) ? "mesh0" : "wg0";
    }

    static Snapshot snapshot(Set<Role> roles, PublicKey32 ownKey) {
        Snapshot snapshot = Worlds.snapshot(
                1,
                LargeViews.current(Worlds.member(1, MemberStatus.ALIVE, ownKey, Endpoint.parse("198.18.0.1:51820"))),
                member(2, MemberStatus.ALIVE),
                member(3, roles.contains(REVOKING) ? MemberStatus.REVOKED : MemberStatus.ALIVE));
        if (roles.contains(RESTRICTING)) {
            snapshot = Worlds.withRules(
                    snapshot, 1, "deny " + THIRD + " to all port 22", "deny " + THIRD + " to " + OWN_LAN.key());
        }
        snapshot = owned(snapshot);
        for (Role role : roles) {
            snapshot = switch (role) {
                case ROUTER -> routing(snapshot, SELF, OWN_LAN);
                case ROUTE_USER -> routing(snapshot, SECOND, REMOTE_LAN);
                case EXIT -> routing(snapshot, SELF, Offer.EXIT);
                case EXIT_USER -> routing(snapshot, SECOND, Offer.EXIT);
                case GATEWAY -> receiving(snapshot, "phone", 7);
                case SECOND_GUEST -> receiving(snapshot, "tablet", 8);
                case RESTRICTING, REVOKING, RELAY, RENAMED, DOWN -> snapshot;
            };
        }
        return snapshot;
    }

    private static Member member(int number, MemberStatus status) {
        return LargeViews.current(Worlds.member(number, status));
    }

    static Snapshot owned(Snapshot snapshot) {
        View view = snapshot.view();
        Owners owners = new Owners(SELF, List.of(SELF), null, false, false, List.of());
        return Plain.snapshot(
                snapshot.version(),
                SELF,
                snapshot.standing(),
                new View(
                        view.network(),
                        view.networkName(),
                        view.ipv4Range(),
                        view.ipv6Range(),
                        view.members(),
                        view.rules(),
                        owners,
                        Facts.NONE,
                        Map.of()));
    }

    static Snapshot routing(Snapshot snapshot, NodeId router, Offer offer) {
        Snapshot offered = SampleFacts.withValue(snapshot, Offer.OFFERED, router, offer.key(), offer);
        return SampleFacts.withValue(offered, Offer.APPROVED, SELF, offer.approvalKey(router), offer);
    }

    private static Snapshot receiving(Snapshot snapshot, String name, int number) {
        Guest guest = new Guest(name, Worlds.key(100 + number), number, SELF, null, List.of(), false);
        return SampleFacts.withValue(snapshot, Guest.TOPIC, SELF, name, guest);
    }
}
