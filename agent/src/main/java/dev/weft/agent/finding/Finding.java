package dev.weft.agent.finding;

import dev.weft.controlplane.identity.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Something that the user should know about. {@link Code#found} makes one.
 *
 * @param code its kind, which has the severity, the general cause and the remedy
 * @param member the one member that it is about, if any
 * @param name that member's name
 * @param evidence what was observed, with names and addresses, and what follows from it in this case
 */
public record Finding(
        Code code, @Nullable NodeId member, @Nullable String name, String evidence) {
    /** Ends the evidence of a fault that a command repairs. */
    public static final String REPAIRABLE = "; 'sudo weft doctor --fix' shows the change and makes it";
}
