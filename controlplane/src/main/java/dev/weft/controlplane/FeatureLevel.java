package dev.weft.controlplane;

import java.util.List;

/** What an agent understands, as a number that it announces. */
public final class FeatureLevel {
    /** Versions 0.1 and 0.2, and programs that embed the library, announce no level. */
    public static final int UNANNOUNCED = 2;

    /** From this level on, a founder's rules outlast its leave. */
    public static final int OWNERS = 3;

    /** From this level on, an outage counts against a member. */
    public static final int OUTAGES = 5;

    /** From this level on, a member's name stays reserved after it, without an owner's word. */
    public static final int RESERVED_NAMES = 11;

    /** From this level on, a member reads masked datagrams, and says what time it is. */
    public static final int MASKS_AND_TIMES = 11;

    /** From this level on, a member knows guests with shares. */
    public static final int SHARES = 11;

    /** From this level on, a member reads the checkpoints that release no decision, and takes up its roles. */
    public static final int WHOLE_HISTORY = 11;

    /** The level of this version. */
    public static final int CURRENT = 11;

    /** The attribute of {@link Service#MESH} that holds the level. */
    public static final String ATTRIBUTE = "level";

    /** That of version 0.8. */
    private static final int OLDEST_SUPPORTED = 10;

    private FeatureLevel() {}

    /** Whether the member has announced itself, as a version that this one does not promise to work with. */
    public static boolean isOutdated(Member member) {
        return member.incarnation() > 1 && of(member) < OLDEST_SUPPORTED;
    }

    /** The level that the member last announced. */
    public static int of(Member member) {
        return of(member.services());
    }

    /** The level of a node that announces these services. */
    public static int of(List<Service> services) {
        return (int) Math.max(
                UNANNOUNCED,
                Service.number(Service.meshAttribute(services, ATTRIBUTE).orElse(null)));
    }
}
