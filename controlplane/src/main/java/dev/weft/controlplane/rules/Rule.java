package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import java.util.function.Function;

/**
 * One allow or deny line.
 *
 * @param line its number in the file, from 1
 * @param allows whether it allows or denies
 * @param from the sender
 * @param to the receiver
 * @param ports the ports it covers; all when the line names none. A service is covered only on these
 */
public record Rule(int line, boolean allows, Party from, Party to, PortSet ports) {
    static final String ALLOW = "allow";
    static final String DENY = "deny";

    /** Whether it opens a service only where that is announced on certain ports. */
    public boolean isPinned() {
        return to instanceof Party.Offering && !ports.isAll();
    }

    /** The rule as written in a file, using the given member names. */
    public String text(Function<NodeId, String> names) {
        return (allows ? ALLOW : DENY) + " " + from.text(names) + " to " + to.text(names)
                + (ports.isAll() ? "" : " port " + ports);
    }
}
