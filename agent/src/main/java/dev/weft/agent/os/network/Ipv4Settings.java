package dev.weft.agent.os.network;

/**
 * How the kernel treats the IPv4 packets that arrive on an interface.
 *
 * @param forwards whether it forwards them
 * @param checksSource whether it drops those without a route back to their source ({@code rp_filter}, loose or strict)
 * @param usesSourceMark whether it looks that route up with the packet's mark ({@code src_valid_mark})
 */
public record Ipv4Settings(boolean forwards, boolean checksSource, boolean usesSourceMark) {
    /** Also those of an interface that does not exist. */
    public static final Ipv4Settings OFF = new Ipv4Settings(false, false, false);
}
