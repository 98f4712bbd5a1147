package dev.weft.agent.announcement;

import dev.weft.agent.link.Relays;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.invite.Contact;
import java.net.Inet4Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells whether a successor is reached from outside, as its predecessor was. From within, a provider's one-to-one NAT
 * looks like a home router that keeps ports, so it takes the owner's choice of this machine for that place as well.
 */
final class InheritedReach {
    private InheritedReach() {}

    /** What was announced holds while no member has reported, as after a restart. */
    static boolean holds(Snapshot snapshot, int listenPort) {
        View view = snapshot.view();
        boolean held = view.member(snapshot.self())
                .flatMap(self -> Service.meshAttribute(self.services(), Inbound.ATTRIBUTE))
                .filter(Inbound.INHERITED.word()::equals)
                .isPresent();
        List<Endpoint> seen = Stream.concat(snapshot.reach().observed().stream(), snapshot.reach().sightings().stream())
                .filter(at -> at.address() instanceof Inet4Address && !Contact.isPrivate(at))
                .toList();
        return seen.stream().allMatch(at -> at.port() == listenPort)
                && (held
                        || (!seen.isEmpty()
                                && view.predecessorsOf(snapshot.self()).stream()
                                        .anyMatch(old -> wasReached(old, view))));
    }

    /** A port mapping is not inherited, since the successor asks its router itself. */
    private static boolean wasReached(Member member, View view) {
        Inbound inbound = Inbound.of(member, view);
        return inbound != Inbound.MAPPED && (inbound.isOpen() || Relays.isRelay(member));
    }
}
