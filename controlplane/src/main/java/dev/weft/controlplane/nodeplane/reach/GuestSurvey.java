package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.wire.Message.Guests;
import dev.weft.controlplane.nodeplane.wire.Message.GuestsRequest;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.routing.Guest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Asks gateways which of their guests are connected, while somebody wants to know. That tells when a person's phone is
 * in use, so a gateway answers only owners. Both maps hold nothing but what belongs to the {@link Guest#MAX_GUESTS}
 * guests in the ledger.
 */
public final class GuestSurvey {
    /** The least time between two requests to one gateway, and for how long its answer is awaited. */
    public static final long ASK_AGAIN_MILLIS = 1_000;

    /** For how long an answer stands in for newer ones that get lost. */
    public static final long KEPT_MILLIS = 10_000;

    private final NodeId self;
    private final Ledger ledger;
    private final Transmitter transmitter;
    private final Map<NodeId, Long> askedAt = new HashMap<>();
    private final Map<PublicKey32, Answer> answers = new HashMap<>();
    private Supplier<Map<PublicKey32, GuestContact>> own = Map::of;

    private record Answer(GuestContact contact, long receivedAt) {}

    /** @param isAwaited whether the answer to the latest request may still come */
    public record Known(Map<PublicKey32, GuestContact> contacts, boolean isAwaited) {
        static final Known NOTHING = new Known(Map.of(), false);
    }

    public GuestSurvey(NodeId self, Ledger ledger, Transmitter transmitter) {
        this.self = self;
        this.ledger = ledger;
        this.transmitter = transmitter;
    }

    /** Names the source of this node's own answers. */
    public void answerFrom(Supplier<Map<PublicKey32, GuestContact>> contacts) {
        own = contacts;
    }

    /** Takes over the source of the survey in the core that this one's replaces. */
    public void follow(GuestSurvey former) {
        own = former.own;
    }

    /** Returns the recent answers, and requests new ones if it may. */
    Known poll(boolean mayAsk, long now) {
        List<Guest> guests = guestsToAskAbout();
        Set<NodeId> gateways = guests.stream().map(Guest::gateway).collect(Collectors.toSet());
        askedAt.keySet().retainAll(gateways);
        answers.keySet().retainAll(guests.stream().map(Guest::key).collect(Collectors.toSet()));
        answers.values().removeIf(answer -> now - answer.receivedAt() >= KEPT_MILLIS);
        for (NodeId gateway : gateways) {
            if (mayAsk && !wasJustAsked(gateway, now)) {
                askedAt.put(gateway, now);
                transmitter.send(gateway, Packet.of(new GuestsRequest(), List.of()), now);
            }
        }
        Map<PublicKey32, GuestContact> contacts = new HashMap<>();
        answers.forEach((key, answer) -> contacts.put(key, answer.contact()));
        return new Known(contacts, guests.stream().anyMatch(guest -> isAwaited(guest, now)));
    }

    private boolean isAwaited(Guest guest, long now) {
        Answer answer = answers.get(guest.key());
        return wasJustAsked(guest.gateway(), now)
                && (answer == null || answer.receivedAt() < askedAt.getOrDefault(guest.gateway(), now));
    }

    private boolean wasJustAsked(NodeId gateway, long now) {
        Long at = askedAt.get(gateway);
        return at != null && now - at < ASK_AGAIN_MILLIS;
    }

    private List<Guest> guestsToAskAbout() {
        View view = ledger.view();
        return Guest.all(view)
                .filter(guest ->
                        view.owners().contains(self) && !guest.gateway().equals(self))
                .filter(guest -> view.member(guest.gateway())
                        .filter(gateway -> gateway.status().isPresent())
                        .isPresent())
                .toList();
    }

    /** A guest without a peer, such as an expired one, is reported as not connected, so that nobody waits for it. */
    void requested(NodeId sender, long now) {
        View view = ledger.view();
        if (!view.owners().contains(sender)) {
            return;
        }
        Map<PublicKey32, GuestContact> contacts = own.get();
        Guest.all(view)
                .filter(guest -> guest.gateway().equals(self))
                .map(guest -> new Guests.Seen(
                        Guests.prefix(guest.key()), contacts.getOrDefault(guest.key(), new GuestContact(0, false))))
                .gather(Gatherers.windowFixed(Guests.MAX_GUESTS))
                .forEach(some -> transmitter.send(sender, Packet.of(new Guests(some), List.of()), now));
    }

    /** A gateway is believed only about its own guests. */
    void answered(NodeId sender, Guests answer, long now) {
        Long at = askedAt.get(sender);
        if (at == null || now - at >= KEPT_MILLIS) {
            return;
        }
        Map<Long, GuestContact> byKey = new HashMap<>();
        answer.guests().forEach(guest -> byKey.put(guest.key(), guest.contact()));
        for (Guest guest : guestsToAskAbout()) {
            GuestContact contact = byKey.get(Guests.prefix(guest.key()));
            if (contact != null && guest.gateway().equals(sender)) {
                answers.put(guest.key(), new Answer(contact, now));
            }
        }
    }
}
