package dev.weft.agent.os;

import java.io.IOException;

/**
 * The user whose sockets an exit does not confine. That is the agent's own, except for root: exempting root would
 * exempt most of the machine's services, so a root agent opens the sockets that it depends on under another id.
 */
public final class UnderlayUser {
    /** Exempts nobody. */
    public static final int NONE = 0;

    /** Distributions give this id to nobody, because it was -1 when ids had 16 bits. */
    private static final int FOR_ROOT = 65_535;

    private static final int ROOT = 0;
    private static final int OWN = LibC.geteuid();
    private static final int ID = OWN != ROOT ? OWN : canSwitch() ? FOR_ROOT : NONE;

    private UnderlayUser() {}

    /** Creates a socket in the kernel, and does nothing else: it has no access to root's files. */
    public interface Opener<T> {
        T open() throws IOException;
    }

    /** {@link #NONE} for root without CAP_SETUID, or in a user namespace that lacks the other id. */
    public static int id() {
        return ID;
    }

    /**
     * Opens a socket that belongs to this user. Routing rules and nftables both go by the file system id that a thread
     * had when it created the socket, and changing that id affects no other thread.
     */
    public static <T> T open(Opener<T> opener) throws IOException {
        if (ID == OWN) {
            return opener.open();
        }
        LibC.setfsuid(ID);
        try {
            return opener.open();
        } finally {
            LibC.setfsuid(OWN);
        }
    }

    /** The call reports no failure, only the id that was in force before it. */
    private static boolean canSwitch() {
        LibC.setfsuid(FOR_ROOT);
        return LibC.setfsuid(ROOT) == FOR_ROOT;
    }
}
