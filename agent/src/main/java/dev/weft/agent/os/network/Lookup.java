package dev.weft.agent.os.network;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A packet about whose way the kernel is asked.
 *
 * @param source null for a connection that has none yet
 * @param input the interface on which it arrives; empty for a packet of one of the machine's own programs
 */
public record Lookup(InetAddress destination, @Nullable InetAddress source, String input, int mark) {
    /** The answer for a packet that the kernel refuses. */
    public static final String REFUSED = "";

    public static Lookup own(InetAddress destination) {
        return new Lookup(destination, null, "", 0);
    }
}
