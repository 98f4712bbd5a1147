package dev.weft.agent.link;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Why a link is as it is, as far as the evidence goes. The status lists members in this order. */
public enum Cause {
    WORKS(Level.FINE, "connected"),
    /** The member is present, and its tunnel has not been needed or tried. */
    UNUSED(Level.FINE, "online"),
    /** The same, but nobody checks whether the member is alive. */
    UNCHECKED(Level.FINE, "unchecked"),
    /** The search for a session has only just begun. */
    CONNECTING(Level.DOUBT, "connecting"),
    /** Several probes in a row got no answer, but not yet more than a lossy line explains. */
    UNSTEADY(Level.DOUBT, "unsteady"),
    RESTARTING(Level.FINE, "restarting"),
    /** Its agent was shut down a moment ago, as for an upgrade. */
    STOPPED(Level.FINE, "stopped"),
    STAYS_STOPPED(Level.DOUBT, "stopped"),
    /** Its WireGuard answers, and its agent does not. */
    AGENT_DOWN(Level.DOUBT, "agent down"),
    /** The coordinator has it for dead, but its agent has answered here since. */
    COORDINATOR_LOST(Level.DOUBT, "unreported"),
    /** The coordinator has it for dead, and this machine has no evidence of its own. */
    UNREPORTED(Level.DOUBT, "unreported"),
    NO_PEER(Level.BAD, "no tunnel"),
    NO_HANDSHAKE(Level.BAD, "no tunnel"),
    /** The member is alive and there is a session, but probes get no answer. */
    SILENT(Level.BAD, "no tunnel"),
    RELAY_SILENT(Level.BAD, "no tunnel"),
    /** There is no direct path, and the relay itself does not answer. */
    NO_RELAY(Level.BAD, "no tunnel"),
    CLONED(Level.BAD, "no tunnel"),
    ROUTE_CONFLICT(Level.BAD, "no tunnel"),
    /** Nothing answers, and the member is not known to be alive, so the path cannot be blamed. */
    NO_ANSWER(Level.BAD, "no answer"),
    /** Its agent does not answer, and its tunnel is idle or still being asked. */
    UNTESTED(Level.BAD, "offline"),
    OFFLINE(Level.BAD, "offline"),
    /** It has left or was revoked. */
    GONE(Level.FINE, "gone");

    /** How much attention a link needs. */
    public enum Level {
        FINE,
        DOUBT,
        BAD;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Level level;
    private final String summary;

    Cause(Level level, String summary) {
        this.level = level;
        this.summary = summary;
    }

    /** Empty for a word that this version does not know. */
    public static Optional<Cause> of(String word) {
        return Arrays.stream(values())
                .filter(cause -> cause.word().equals(word))
                .findFirst();
    }

    /** The name in JSON: {@code agent-down}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Level level() {
        return level;
    }

    /** What every screen calls such a member. */
    public String summary() {
        return summary;
    }
}
