package dev.weft.controlplane.coordinator.protocol;

import java.util.List;

/** The JSON bodies of the HTTPS requests and responses. Byte strings are base64; digests are 16 hexadecimal digits. */
public final class Bodies {
    /** The maximum number of entries in one body. */
    public static final int MAX_ENTRIES = 1_000;

    /** The maximum number of entries per upload. The coordinator verifies each signature while other machines wait. */
    public static final int MAX_UPLOAD_ENTRIES = 250;

    /** The maximum number of feeds compared or requested at a time. */
    public static final int MAX_FEEDS = 20_000;

    private Bodies() {}

    /**
     * A machine's registration request; see {@link Registration}.
     *
     * @param network the machine's network
     * @param key its Ed25519 key
     * @param number higher than in its previous registration
     * @param visit whether it only wants read access for a minute, in which case it does not become known
     * @param signature made with {@code key}
     * @param entries its admission and those of its inviters, for a coordinator that does not know them
     */
    public record Register(
            String network, String key, long number, boolean visit, byte[] signature, List<byte[]> entries) {
        public Register {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The response to a successful registration.
     *
     * @param node the machine's id
     * @param session number of the session
     * @param sessionKey seals its reports
     * @param token for further requests: {@code Authorization: Bearer …}
     * @param heartbeatMillis the reporting interval
     * @param suspectMillis how long the machine may be silent before it is suspected
     * @param deadMillis how long the machine may be silent before it is declared dead
     */
    public record Registered(
            String node,
            long session,
            byte[] sessionKey,
            String token,
            long heartbeatMillis,
            long suspectMillis,
            long deadMillis) {}

    /**
     * The head of one feed. The number grows with every entry; if the numbers are equal, equal digests mean equal
     * feeds.
     */
    public record Feed(String node, long number, String digest) {}

    /** The digests of the 64 parts of the machine's entries. */
    public record Compare(List<String> digests) {
        public Compare {
            digests = List.copyOf(digests);
        }
    }

    /**
     * The parts in which the coordinator's entries differ.
     *
     * @param digest the digest of all its entries
     * @param members how many members it knows
     * @param reporting how many of them report to it
     * @param bring whether the machine may upload entries that the coordinator lacks; false while other machines are
     *     doing so
     * @param parts the numbers of the parts that differ
     * @param feeds all its feeds in those parts
     */
    public record Compared(
            String digest, int members, int reporting, boolean bring, List<Integer> parts, List<Feed> feeds) {
        public Compared {
            parts = List.copyOf(parts);
            feeds = List.copyOf(feeds);
        }
    }

    /** Selects the entries of a feed after the given number. */
    public record After(String node, long after) {}

    /** A machine's request for entries. */
    public record Wanted(List<After> feeds) {
        public Wanted {
            feeds = List.copyOf(feeds);
        }
    }

    /**
     * Entries in dependency order.
     *
     * @param more whether more of the requested entries remain
     */
    public record Entries(List<byte[]> entries, boolean more) {
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /** An entry that was rejected. */
    public record Refused(String entry, String reason) {}

    /**
     * The result of uploading entries.
     *
     * @param taken how many are new to the coordinator
     * @param known how many it already had
     * @param refused entries that are invalid or arrived too early
     */
    public record Taken(int taken, int known, List<Refused> refused) {
        public Taken {
            refused = List.copyOf(refused);
        }
    }

    /**
     * Why a request was refused (RFC 9457).
     *
     * @param title the machine-readable reason; see {@link Reason}
     * @param detail a message for the user
     * @param number for a registration, the number of the previous one
     */
    public record Problem(String title, int status, String detail, long number) {}
}
