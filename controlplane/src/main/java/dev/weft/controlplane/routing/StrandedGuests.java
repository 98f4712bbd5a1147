package dev.weft.controlplane.routing;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A gateway's statement that the configurations of these guests name a key which it has lost. */
public record StrandedGuests(List<Mark> marks) {
    /** The key is the number of a part, since one fact has no room for all guests. */
    public static final Topic<StrandedGuests> TOPIC = new Topic<>(
            "stranded-guests",
            false,
            part -> Map.of("guests", part.marks.stream().map(Mark::text).collect(Collectors.joining(","))),
            (key, fields) -> new StrandedGuests(
                    Stream.of(Topic.required(fields, "guests").split(","))
                            .map(Mark::parse)
                            .toList()));

    private static final int NUMBERS_PER_PART = 32;

    /** 36 bits, which tell a key from its successor. */
    private static final int PREFIX_CHARACTERS = 6;

    /**
     * One guest.
     *
     * @param guestKey how its public key begins; empty, which fits any key, until the gateway has the guest's fact
     * @param gatewayKey how the lost key's public half begins
     */
    public record Mark(int number, String guestKey, String gatewayKey) {
        private static Mark parse(String text) {
            String[] words = text.split(":", -1);
            if (words.length != 3) {
                throw new IllegalArgumentException("not NUMBER:KEY:KEY");
            }
            return new Mark(Integer.parseInt(words[0]), words[1], words[2]);
        }

        private String text() {
            return number + ":" + guestKey + ":" + gatewayKey;
        }

        private boolean isOf(Guest guest) {
            return number == guest.number() && guest.key().toString().startsWith(guestKey);
        }
    }

    public StrandedGuests {
        marks = List.copyOf(marks);
    }

    /** Whether the guest cannot connect until it gets a new key and configuration, or its gateway the old key back. */
    public static boolean includes(Guest guest, View view) {
        String present = Gateway.of(guest.gateway(), view)
                .map(gateway -> prefix(gateway.key()))
                .orElse("");
        return marksBy(guest.gateway(), view).anyMatch(mark -> mark.isOf(guest) && !mark.gatewayKey.equals(present));
    }

    /**
     * The parts that a gateway has yet to state, by key.
     *
     * @param lost what it last stated as a gateway, if it cannot use the key named there
     */
    public static Map<String, StrandedGuests> toState(
            NodeId self, Optional<Gateway> lost, View view, long epochSeconds) {
        SortedMap<Integer, Mark> marks = new TreeMap<>();
        marksBy(self, view).forEach(mark -> marks.put(mark.number, mark));
        // A restored machine may get its own feed before those of the owners.
        lost.ifPresent(gateway -> {
            BigInteger received = gateway.received();
            for (int number = 1; received != null && number <= Guest.MAX_GUESTS; number++) {
                if (received.testBit(number)) {
                    marks.putIfAbsent(number, new Mark(number, "", prefix(gateway.key())));
                }
            }
        });
        for (Fact<Guest> fact : Guest.in(view)) {
            Guest guest = fact.value();
            if (!guest.gateway().equals(self)) {
                continue;
            }
            Optional.ofNullable(marks.get(guest.number()))
                    .filter(mark -> mark.isOf(guest))
                    .map(Mark::gatewayKey)
                    .or(() -> lost.filter(gateway -> hasServed(gateway, guest, epochSeconds))
                            .map(gateway -> prefix(gateway.key())))
                    .ifPresent(key -> marks.put(guest.number(), new Mark(guest.number(), prefix(guest.key()), key)));
        }
        Map<String, List<Mark>> parts = new TreeMap<>();
        marks.forEach((number, mark) -> parts.computeIfAbsent(
                        Integer.toString(number / NUMBERS_PER_PART), key -> new ArrayList<>())
                .add(mark));
        Map<String, StrandedGuests> changed = new TreeMap<>();
        parts.forEach((key, some) -> changed.put(key, new StrandedGuests(some)));
        changed.entrySet()
                .removeIf(part ->
                        view.facts().statedBy(self, TOPIC, part.getKey()).equals(Optional.of(part.getValue())));
        return changed;
    }

    /** A guest that is still being added has no configuration yet. An expired one has, and may be given more time. */
    private static boolean hasServed(Gateway gateway, Guest guest, long epochSeconds) {
        return gateway.received() == null || gateway.receives(guest) || guest.hasExpired(epochSeconds);
    }

    private static Stream<Mark> marksBy(NodeId gateway, View view) {
        return view.facts().of(TOPIC).stream()
                .filter(fact -> fact.author().equals(gateway))
                .flatMap(fact -> fact.value().marks.stream());
    }

    private static String prefix(PublicKey32 key) {
        return key.toString().substring(0, PREFIX_CHARACTERS);
    }
}
