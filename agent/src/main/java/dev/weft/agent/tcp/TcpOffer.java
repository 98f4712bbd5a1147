package dev.weft.agent.tcp;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A member that accepts WebSockets, and where. */
record TcpOffer(NodeId member, TcpUrl url) {
    /**
     * The offers in the ledger and in the tokens that this machine was given. All members try them in the same order,
     * because two that are both connected over TCP reach each other only through the same relay.
     */
    static List<TcpOffer> all(Snapshot snapshot, List<Contact> contacts) {
        if (snapshot.standing() == Snapshot.Standing.LEFT || snapshot.standing() == Snapshot.Standing.REVOKED) {
            return List.of();
        }
        // The dead count too: without UDP, a machine and its members seem dead to each other.
        Stream<TcpOffer> announced = snapshot.view().members().stream()
                .filter(MemberNames::isCurrent)
                .flatMap(member -> TcpUrl.in(member.services()).map(url -> new TcpOffer(member.id(), url)).stream());
        Stream<TcpOffer> invited = contacts.stream()
                .flatMap(contact -> Stream.ofNullable(contact.url()).map(url -> new TcpOffer(contact.node(), url)))
                .filter(offer -> snapshot.view()
                        .member(offer.member)
                        .map(MemberNames::isCurrent)
                        .orElse(true));
        return Stream.concat(announced, invited)
                .filter(offer -> !offer.member.equals(snapshot.self()))
                .distinct()
                .sorted(Comparator.comparing(TcpOffer::member))
                .toList();
    }
}
