package dev.weft.controlplane.underlay;

import java.net.InetAddress;

/** Maps between the addresses that members announce and those by which this machine's network reaches them. */
public interface Translation {

    /** Every address stands for itself. */
    Translation NONE = new Translation() {};

    /** Where packets for that address are sent. */
    default InetAddress outward(InetAddress announced) {
        return announced;
    }

    /** The inverse of {@link #outward}. */
    default InetAddress inward(InetAddress source) {
        return source;
    }
}
