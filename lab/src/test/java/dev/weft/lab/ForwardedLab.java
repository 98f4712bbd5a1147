package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A {@link NatLab} whose first router forwards two ports to the founder; the other machine is behind a plain NAT. */
final class ForwardedLab extends NatLab {
    static final int FOUNDER = NatLab.BEHIND_A;
    static final int LAPTOP = NatLab.BEHIND_B;
    static final int ROUTER = 2;

    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** @param port the outside port of WireGuard */
    ForwardedLab(String name, int port) {
        super(name, Kind.SYMMETRIC);
        run(FOUNDER, "sh", "-ec", """
                ip address flush dev eth0
                ip address add 192.168.7.2/24 dev eth0
                ip route add default via 192.168.7.1""");
        run(ROUTER, "sh", "-ec", """
                ip address add 192.168.7.1/24 dev lan0
                nft add rule ip nat in iifname eth0 udp dport %d dnat to 192.168.7.2:51820
                nft add rule ip nat in iifname eth0 udp dport %d dnat to 192.168.7.2:51821""".formatted(port, port + 1));
    }

    /** Runs a command that has to succeed. */
    LabTool.Outcome command(int node, String... arguments) {
        List<String> command = new ArrayList<>(List.of("weft"));
        command.addAll(List.of(arguments));
        LabTool.Outcome outcome = lab.attempt(node, command);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome;
    }

    /** Gives the first router another public address. Neighbours still know the old one, so it is dropped. */
    void renumber(String from, String to) {
        run(ROUTER, "sh", "-ec", """
                length=$(ip -o -4 address show dev eth0 | sed 's,.*/\\([0-9]*\\) .*,\\1,')
                ip address delete %1$s/$length dev eth0
                ip address add %2$s/$length dev eth0
                nft 'add chain ip guard gone { type filter hook prerouting priority -300; }'
                nft add rule ip guard gone ip daddr %1$s drop""".formatted(from, to));
    }

    void awaitPing() {
        assertThat(Deadline.of(LIMIT).eventually(() -> pings(LAPTOP, address(FOUNDER))))
                .as(this::story)
                .isTrue();
    }

    void awaitStatus(int node, String text) {
        assertThat(Deadline.of(LIMIT)
                        .eventually(() -> lab.attempt(node, List.of("weft", "status"))
                                .output()
                                .replaceAll("\\s+", " ")
                                .contains(text)))
                .as(() -> text + story())
                .isTrue();
    }
}
