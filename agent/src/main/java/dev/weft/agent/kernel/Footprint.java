package dev.weft.agent.kernel;

import dev.weft.agent.os.machine.FilterTables;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.os.network.Rule;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names and numbers that belong to one mesh interface. They follow from its name, so that a machine can be in
 * several networks, and whatever an earlier run left behind is found by that name alone.
 */
public record Footprint(String meshInterface) {
    /** Marks the agent's routes to single members, and lets its other routes win over its unreachable ones. */
    public static final int METRIC = 5_182;

    private static final int FIRST_TABLE = 5_180_000;
    private static final int BLOCKS = 1_000;
    private static final int PRIORITIES = 16;
    private static final Pattern NOT_IN_TABLE_NAME = Pattern.compile("[^A-Za-z0-9]");
    private static final IpPrefix LOOPBACK = IpPrefix.parse("127.0.0.1");

    public String guestInterface() {
        return InterfaceNames.forGuests(meshInterface);
    }

    public String accessTable() {
        return FilterTables.OWN_PREFIX
                + NOT_IN_TABLE_NAME.matcher(meshInterface).replaceAll("_");
    }

    public String routingTable() {
        return accessTable() + ".routing";
    }

    public String relayTable() {
        return accessTable() + ".relay";
    }

    /** The table that exists only while tunnels move to another path. */
    public String moveTable() {
        return accessTable() + ".move";
    }

    /** The table that exists only while NATs are being opened. */
    public String punchTable() {
        return accessTable() + ".punch";
    }

    /** The table that guards the machine from its boot until the agent has taken over. */
    public String bootTable() {
        return accessTable() + ".boot";
    }

    /**
     * The table that keeps the mesh's addresses inside the tunnel. It is named after the network, because it would cut
     * a renamed interface off if the agent did not find it.
     *
     * @param mesh the members' address ranges
     */
    public static String addressTable(List<IpPrefix> mesh) {
        return mesh.stream()
                .filter(range -> !range.isIpv4())
                .map(range ->
                        HexFormat.of().formatHex(range.address().getAddress(), 0, range.prefixLength() / Byte.SIZE))
                .collect(Collectors.joining("", FilterTables.OWN_PREFIX, ".addresses"));
    }

    private int block() {
        return Math.floorMod(meshInterface.hashCode(), BLOCKS);
    }

    /** A priority in this interface's block of routing rules. */
    public int priority(int offset) {
        return 10_000 + PRIORITIES * block() + offset;
    }

    /** The routing table for the ranges behind other members. */
    public int routesTable() {
        return FIRST_TABLE + 2 * block();
    }

    public int exitTable() {
        return routesTable() + 1;
    }

    /**
     * The metric of the routes within a range that the mesh has to share. It loses against those that network managers
     * give, and differs among a machine's networks, so that the same one always wins.
     */
    public int sharingMetric() {
        return routesTable();
    }

    /** Whether it is the {@link #sharingMetric} of any interface. */
    public static boolean isSharingMetric(int metric) {
        return metric >= FIRST_TABLE && metric < FIRST_TABLE + 2 * BLOCKS;
    }

    /** The effect of a rule that leads into the block from ahead of another program's rules. */
    public String jump() {
        return "goto " + priority(0);
    }

    boolean isInBlock(Rule rule) {
        boolean hasPriority = rule.priority() >= priority(0) && rule.priority() < priority(PRIORITIES);
        return rule.lasts() && (hasPriority || rule.effect().endsWith(jump()));
    }

    /**
     * A rule that changes nothing, and records that the agent has switched a setting on for another interface. Like
     * that setting, it outlives the agent and ends with a reboot.
     */
    public Rule receipt(Sysctl setting) {
        int offset = setting.kind() == Sysctl.Kind.FORWARDING ? 15 : 14;
        return new Rule(priority(offset), true, setting.device(), LOOPBACK, Rule.LOOKUP_MAIN);
    }
}
