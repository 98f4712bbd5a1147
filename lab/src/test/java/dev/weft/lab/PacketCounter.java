package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the IPv4 packets that arrive at a lab node, before its filters, or that leave it, after them. */
record PacketCounter(Sites sites, int node, String hook) {
    private static final Pattern PACKETS = Pattern.compile("packets ([0-9]+)");

    /** @param match in the syntax of nftables */
    static PacketCounter arriving(Sites sites, int node, String match) {
        return start(sites, node, "prerouting", "raw", match);
    }

    static PacketCounter leaving(Sites sites, int node, String match) {
        return start(sites, node, "postrouting", "srcnat + 10", match);
    }

    private static PacketCounter start(Sites sites, int node, String hook, String priority, String match) {
        sites.sh(node, """
                nft -f - <<'END'
                table ip count_%1$s {
                  counter seen {}
                  chain count {
                    type filter hook %1$s priority %3$s;
                    %2$s counter name seen
                  }
                }
                END
                """.formatted(hook, match, priority));
        return new PacketCounter(sites, node, hook);
    }

    /** The packets since the last call. */
    long take() {
        Matcher packets = PACKETS.matcher(sites.sh(node, "nft reset counter ip count_" + hook + " seen"));
        assertThat(packets.find()).isTrue();
        return Long.parseLong(packets.group(1));
    }
}
