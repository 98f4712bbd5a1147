package dev.weft.lab;

import java.nio.file.Path;

/** What a reboot does to a lab node, up to the moment at which its network is up and its agent is not. */
final class Reboot {
    static final String GUARD_FILE = "/var/lib/weft/weft/boot.nft";
    private static final Path GUARD = Path.of("../agent/src/main/dist/guard").toAbsolutePath();

    /** A power cut in the lab leaves the node's namespace, and so all of this, in place. */
    private static final String FORGET = """
            nft flush ruleset
            for link in $(ip -brief link show type wireguard | cut -d ' ' -f 1); do ip link delete "$link"; done
            for family in -4 -6; do
              ip $family rule flush
              ip $family rule add priority 32766 lookup main
              for table in $(ip $family route show table all | sed -n 's/.* table \\([0-9][0-9]*\\).*/\\1/p' | sort -u); do
                ip $family route flush table "$table"
              done
            done
            ip rule add priority 32767 lookup default
            echo 0 | tee /proc/sys/net/ipv4/conf/*/forwarding /proc/sys/net/ipv4/conf/*/src_valid_mark
            """;

    private Reboot() {}

    /** Cuts the power, clears the kernel's state, and does what {@code weft-guard@.service} does. */
    static void withoutAgent(LivingNetwork network, Sites sites, int node) {
        network.powerOff(node);
        sites.sh(
                node,
                "'%s' stop /var/lib/weft/weft\n".formatted(GUARD)
                        + FORGET
                        + "'%s' start /var/lib/weft/weft".formatted(GUARD));
    }

    static boolean isGuarded(Sites sites, int node) {
        return sites.sh(node, "nft list tables").contains("table inet weft_wg0.boot");
    }
}
