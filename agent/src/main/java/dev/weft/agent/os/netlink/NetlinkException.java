package dev.weft.agent.os.netlink;

import dev.weft.agent.os.LibC;
import dev.weft.agent.os.MachineException;

/** The kernel refused a request. */
final class NetlinkException extends MachineException {
    private static final long serialVersionUID = 1L;

    private final int errorNumber;

    NetlinkException(int errorNumber) {
        super("the kernel rejected the request (" + LibC.strerror(errorNumber) + ")"
                + (errorNumber == LibC.EPERM ? ": CAP_NET_ADMIN is missing" : ""));
        this.errorNumber = errorNumber;
    }

    /** An errno(3) value. */
    int errorNumber() {
        return errorNumber;
    }
}
