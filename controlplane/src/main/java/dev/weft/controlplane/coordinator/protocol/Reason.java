package dev.weft.controlplane.coordinator.protocol;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Why the coordinator refuses a request. */
public enum Reason {
    MALFORMED(400),
    /** The signature is invalid. */
    FORGED(403),
    /** The machine has already registered with this number or a higher one. */
    REPLAYED(409),
    OTHER_NETWORK(403),
    /** The machine was not invited by any member that the coordinator knows. */
    STRANGER(403),
    /** The machine was revoked or has left. */
    OUT(403),
    NO_ACCESS(401),
    NOT_FOUND(404),
    TOO_LARGE(413),
    TOO_MANY(429),
    /** For example, the disk is full. */
    CANNOT_STORE(507),
    FAILED(500);

    private final int status;

    Reason(int status) {
        this.status = status;
    }

    public int status() {
        return status;
    }

    /** The name used in JSON and counters, such as {@code other-network}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Reason> of(String word) {
        return Arrays.stream(values())
                .filter(reason -> reason.word().equals(word))
                .findFirst();
    }
}
