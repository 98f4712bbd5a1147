package dev.weft.controlplane.coordinator;

import java.time.Instant;
import java.util.Locale;

/**
 * The state of a machine's connection to its coordinator.
 *
 * @param phase the current phase
 * @param since when the phase began
 * @param asOf when the coordinator last responded, which dates its statuses; {@link Instant#EPOCH} if it never has
 * @param text explains the cause and any remedy to the user; empty when all is well
 */
public record CoordinatorState(Phase phase, Instant since, Instant asOf, String text) {
    /** The phases of the connection. */
    public enum Phase {
        /** The coordinator has not responded since the client started. */
        CONNECTING,
        /** The coordinator responds, but one side still lacks some of the other's entries. */
        CATCHING_UP,
        /** The coordinator responds, and both sides hold the same entries. */
        IN_STEP,
        /** The coordinator has stopped responding, or cannot store a registration. */
        AWAY,
        /** The coordinator refuses this machine: it serves another network, or this machine is no longer a member. */
        REFUSED,
        /**
         * The coordinator was caught misbehaving: it presents the wrong key, omits entries that it had confirmed, or
         * sends invalid entries.
         */
        DISTRUSTED;

        /** The name in logs and messages, such as {@code in-step}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Whether both sides hold the same entries. */
    public boolean inStep() {
        return phase == Phase.IN_STEP;
    }

    /** Whether the coordinator is currently reporting liveness. */
    public boolean isHeard() {
        return phase == Phase.IN_STEP || phase == Phase.CATCHING_UP;
    }
}
