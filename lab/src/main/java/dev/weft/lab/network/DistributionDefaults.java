package dev.weft.lab.network;

import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import java.util.ArrayList;
import java.util.List;

/**
 * The network settings with which distributions boot, those of systemd's {@code 50-default.conf}. A new namespace has
 * the kernel's own instead, which few machines run with.
 */
final class DistributionDefaults {
    private static final String LOOSE = "2";
    private static final String STRICT = "1";

    private DistributionDefaults() {}

    /** Must precede the node's interfaces. Nodes with an even number check sources strictly, as RHEL does. */
    static void apply(ProcessMark host, int nodeNumber) {
        set(host, nodeNumber % 2 == 0 ? STRICT : LOOSE, "conf/default/rp_filter", "conf/lo/rp_filter");
        // The higher of an interface's rp_filter and that of 'all' counts, and a namespace inherits the machine's.
        set(host, "0", "conf/all/rp_filter", "conf/default/accept_source_route", "conf/lo/accept_source_route");
        set(host, "1", "conf/default/promote_secondaries", "conf/lo/promote_secondaries");
        set(host, "0 2147483647", "ping_group_range");
    }

    private static void set(ProcessMark host, String value, String... settings) {
        List<String> command = new ArrayList<>(List.of("tee"));
        for (String setting : settings) {
            command.add("/proc/sys/net/ipv4/" + setting);
        }
        LabTool.run(Namespaces.inNetwork(host, command), value);
    }
}
