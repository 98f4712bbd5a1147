package dev.weft.agent.lab.network;

import dev.weft.agent.lab.process.LabException;
import dev.weft.agent.lab.process.LabTool;
import dev.weft.agent.lab.process.ProcessMark;
import java.util.List;

/** The underlay: a bridge in its own network namespace, a link to each node's {@code eth0}, and the injected faults. */
public final class UnderlayNetwork {
    private static final int PREFIX_LENGTH = 16;

    private final ProcessMark switchHost;

    public UnderlayNetwork(ProcessMark switchHost) {
        this.switchHost = switchHost;
    }

    public void makeBridge() {
        ipBatch(switchHost, """
                link set lo up
                link add br0 type bridge stp_state 0 mcast_snooping 0
                link set br0 up
                """);
    }

    public void plugIn(LabState.Node node, ProcessMark nodeHost) {
        ipBatch(switchHost, """
                link add %1$s type veth peer name eth0 netns %2$d
                link set %1$s master br0 up
                """.formatted(node.port(), nodeHost.pid()));
        ipBatch(nodeHost, """
                link set lo up
                address add %s/%d dev eth0
                link set eth0 up
                """.formatted(node.address(), PREFIX_LENGTH));
    }

    /** Replaces all faults. If this kernel does not support the new ones, the old ones stay in place. */
    public void apply(Faults before, Faults faults) {
        delay(faults.toDelays(before));
        LabTool.run(Namespaces.inNetwork(switchHost, List.of("nft", "-f", "-")), faults.toRules());
    }

    private void delay(String lines) {
        if (lines.isEmpty()) {
            return;
        }
        LabTool.Outcome outcome =
                LabTool.attempt(Namespaces.inNetwork(switchHost, List.of("tc", "-batch", "-")), lines);
        if (outcome.exitCode() == 0) {
            return;
        }
        String complaint = (outcome.errors() + outcome.output()).strip();
        boolean hasNoNetem = complaint.contains("kind is unknown") || complaint.contains("No such file or directory");
        throw new LabException(
                hasNoNetem
                        ? "this kernel cannot delay packets: it lacks netem (the module sch_netem); 'loss' works without it"
                        : "'tc' cannot delay packets: " + complaint);
    }

    private static void ipBatch(ProcessMark host, String commands) {
        LabTool.run(Namespaces.inNetwork(host, List.of("ip", "-batch", "-")), commands);
    }
}
