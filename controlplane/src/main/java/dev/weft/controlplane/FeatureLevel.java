package dev.weft.controlplane;

import java.util.List;

/**
 * What an agent understands, as a number that it announces. A command compares it to name the members that are too old
 * for what it is about to do.
 */
public final class FeatureLevel {
    /** Versions 0.1 and 0.2, which announce no level. */
    public static final int UNANNOUNCED = 2;

    /** From this level on, an agent follows roles, replacements, recoveries and {@link Facts}. */
    public static final int OWNERS = 3;

    /**
     * From this level on, an agent takes a replacement from its invite, lets a successor inherit routes and a renewed
     * guest its rules, closes an exit around a public range, lets given names prevail, and confirms guests, routes and
     * roles.
     */
    public static final int LASTING_DECISIONS = 4;

    /** From this level on, an agent takes one entry for many members that are unreachable at once. */
    public static final int OUTAGES = 5;

    /** From this level on, an agent follows rules that take away the tag of an invite, and checks expectations. */
    public static final int TEAM_RULES = 6;

    /** From this level on, an agent takes part in the rendezvous. */
    public static final int RENDEZVOUS = 7;

    /** From this level on, an agent leaves {@link Metered} members out of the schedule of probes. */
    public static final int METERED = 7;

    /** From this level on, an agent knows the network's own domain, aliases and DNS servers. */
    public static final int NAMING = 8;

    /** From this level on, an owner says so when it knowingly gives a removed person's tag or place again. */
    public static final int BANS = 9;

    /** From this level on, a gateway tells an owner who asks which of its guests are connected. */
    public static final int GUEST_CONTACTS = 9;

    /** From this level on, an agent also calls the roll, and waits for its outage, among 20 members or fewer. */
    public static final int ROLL_CALLS = 9;

    /** From this level on, an owner can serve its console to other devices. */
    public static final int DEVICE_SESSIONS = 9;

    /** From this level on, an owner says in the ledger from which device a decision came. */
    public static final int ORIGINS = 10;

    /** The level of this version. */
    public static final int CURRENT = 10;

    /** The attribute of {@link Service#MESH} that holds the level. */
    public static final String ATTRIBUTE = "level";

    private FeatureLevel() {}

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
