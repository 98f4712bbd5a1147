package dev.weft.agent.http.console;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An unused link or an open session.
 *
 * @param hash SHA-256 of its secret, in hexadecimal
 */
record Pass(String hash, boolean isLink, long endEpochSeconds, Terms terms) {
    private static final int ID_LENGTH = 8;
    private static final String NONE = "-";
    private static final int WORDS_WITHOUT_DEVICE = 5;
    private static final int WORDS_WITH_DEVICE = 10;

    /**
     * What a link and its session allow.
     *
     * @param length of the session
     * @param device null for a browser on this machine
     */
    record Terms(Duration length, boolean isAdmin, @Nullable Device device) {
        boolean isLocalReader() {
            return !isAdmin && device == null;
        }

        /** Version 0.8 would take a local "read" for an admin's session, and refuses a word that it does not know. */
        private String word() {
            return isAdmin ? "admin" : isLocalReader() ? "view" : "read";
        }
    }

    /** What lists show, and by which it is ended. It is no secret. */
    String id() {
        return hash.substring(0, ID_LENGTH);
    }

    /** Its line in the state folder. */
    String line() {
        String line = String.join(
                " ",
                isLink ? "link" : "session",
                hash,
                Long.toString(endEpochSeconds),
                Long.toString(terms.length().toSeconds()),
                terms.word());
        Device device = terms.device();
        if (device == null) {
            return line;
        }
        Device.AsGuest guest = device.asGuest();
        return String.join(
                " ",
                line,
                device.id().toString(),
                device.name(),
                guest == null ? NONE : guest.key().toString(),
                guest == null ? NONE : guest.gateway().toString(),
                device.trusted().isEmpty()
                        ? NONE
                        : device.trusted().stream().map(NodeId::toString).collect(Collectors.joining(",")));
    }

    /** @throws IllegalArgumentException if it is no {@link #line} */
    static Pass parse(String line) {
        String[] words = line.split(" ", -1);
        if (!line.matches("(link|session) [0-9a-f]{64} [0-9]{1,12} [0-9]{1,8} (admin|read|view)( .+)?")
                || (words.length != WORDS_WITHOUT_DEVICE && words.length != WORDS_WITH_DEVICE)) {
            throw new IllegalArgumentException("a line is neither a link nor a session");
        }
        Device device = words.length == WORDS_WITHOUT_DEVICE
                ? null
                : new Device(
                        NodeId.parse(words[5]),
                        words[6],
                        words[7].equals(NONE)
                                ? null
                                : new Device.AsGuest(PublicKey32.parse(words[7]), NodeId.parse(words[8])),
                        words[9].equals(NONE)
                                ? List.of()
                                : Stream.of(words[9].split(",", -1))
                                        .map(NodeId::parse)
                                        .toList());
        return new Pass(
                words[1],
                words[0].equals("link"),
                Long.parseLong(words[2]),
                new Terms(Duration.ofSeconds(Long.parseLong(words[3])), words[4].equals("admin"), device));
    }
}
