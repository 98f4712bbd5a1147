package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A peer's key and endpoints from the ledger or the token, available before any contact with it.
 *
 * @param missed the keys of nodes that have shown that they joined while this one was away
 */
public record PeerDirectory(
        Ledger ledger, Map<NodeId, Contact> contacts, Function<NodeId, Optional<PublicKey32>> missed) {
    /** A name may have an IPv4 and an IPv6 address. */
    private static final int MAX_EARLY = 2;

    /** The key that datagrams to and from the node are sealed with; empty for a stranger. */
    public Optional<PublicKey32> controlKeyOf(NodeId node) {
        Optional<PublicKey32> known = ledger.record(node).map(NodeRecord::controlKey);
        return known.isPresent()
                ? known
                : Optional.ofNullable(contacts.get(node))
                        .map(Contact::controlKey)
                        .or(() -> missed.apply(node));
    }

    /** Includes void nodes where there is a recovery key, since one of them may bring a recovery. */
    public Optional<PublicKey32> controlKeyOfSender(NodeId node) {
        return controlKeyOf(node)
                .or(() -> ledger.feeds()
                        .first(node)
                        .filter(first -> ledger.recoveryKeys().exists())
                        .flatMap(first -> EventCodec.decode(first) instanceof Event.Admission admission
                                ? Optional.of(admission.controlKey())
                                : Optional.empty()));
    }

    /** The control endpoints that the node has advertised. */
    public List<Endpoint> endpointsOf(NodeId node) {
        List<Endpoint> known = new ArrayList<>(
                ledger.record(node).map(NodeRecord::controlEndpoints).orElse(List.of()));
        Contact contact = contacts.get(node);
        if (contact != null) {
            List<Endpoint> further = contact.endpoints().stream()
                    .filter(endpoint -> !known.contains(endpoint))
                    .toList();
            // Only the first few are tried every time, and the node may have moved from all that it announces.
            int early = Math.min(MAX_EARLY, further.size());
            known.addAll(Math.min(known.size(), AddressBook.MAX_ADDRESSES - 1 - MAX_EARLY), further.subList(0, early));
            known.addAll(further.subList(early, further.size()));
        }
        return known;
    }
}
