package dev.weft.controlplane.planes;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Where this machine learns who the members are and which of them are alive. */
public enum PlaneKind {
    /** The members themselves, as equals. */
    GOSSIP("nodeplane"),
    /** A single service that all members report to. */
    COORDINATOR("coordinator"),
    /** A signed file, with no liveness information. */
    STATIC("static");

    private final String statusWord;

    PlaneKind(String statusWord) {
        this.statusWord = statusWord;
    }

    /** As in settings and commands: {@code gossip}, … */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The value of {@link dev.weft.controlplane.ControlPlaneStatus#kind}. */
    String statusWord() {
        return statusWord;
    }

    /**
     * Parses the name of a plane.
     *
     * @throws IllegalArgumentException when the name is unknown; the message lists the valid ones
     */
    public static PlaneKind parse(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is not a control plane; choose one of "
                        + Arrays.stream(values()).map(PlaneKind::word).collect(Collectors.joining(", "))));
    }
}
