package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

/**
 * A real systemd-resolved behind a node's resolv.conf. No systemd runs in a node, so this class starts the programs of
 * Weft's units when systemd would.
 */
final class Resolved {
    private static final Path DIST =
            Path.of("../agent/src/main/dist").toAbsolutePath().normalize();

    private static final String PATH_UNIT = """
            while (1) {
                system "perl", $ARGV[0], "/run/weft/weft", "/etc/weft/weft.toml" if unlink "/run/weft/weft/names-changed";
                select undef, undef, undef, 0.05;
            }
            """;

    /** The second line stands for the one that starts weft-hosts@.service. */
    private static final String AFTER_STOP = """
            sed -n '/systemctl/d; s/%i/weft/g; s/^ExecStopPost=-//p' "$dist/systemd/weft@.service" | sh -e
            perl "$dist/names" /run/weft/weft /etc/weft/weft.toml
            """;

    final NodeDaemon daemon;
    private final LivingNetwork network;
    private final Sites sites;
    private final int node;

    /** Starts it, without any server. Enrol the node first, since that ends all of its processes. */
    Resolved(LivingNetwork network, int node) {
        this.network = network;
        this.sites = new Sites(network);
        this.node = node;
        sites.sh(node, "bash '%s' resolved install '%s'".formatted(HostLab.SCRIPT, HostLab.programs()));
        sites.sh(node, "echo 'hosts: files dns' >/etc/nsswitch.conf");
        daemon = new NodeDaemon(network.lab, node, List.of("/lib/systemd/systemd-resolved"));
        new NodeDaemon(
                network.lab,
                node,
                List.of("perl", "-e", PATH_UNIT, DIST.resolve("names").toString()));
    }

    /** Gives an uplink its server, as a network manager would. */
    void useServer(String device, String server) {
        Eventually.holds(() -> sites.sh(node, "test -e /etc/resolv.conf; resolvectl dns " + device + " " + server));
    }

    /** The domains that lead to the mesh interface, such as {@code ~weft}. */
    List<String> domains() {
        return List.of(
                sites.sh(node, "resolvectl domain wg0 | sed 's/.*://'").strip().split("\\s+", -1));
    }

    /** Waits until this domain leads to the mesh interface, and the agent has read all of its wish back. */
    void awaitRegistration(String domain) {
        Eventually.holds(() -> {
            assertThat(domains()).contains(domain);
            sites.sh(node, "test ! -e /run/weft/weft/resolver");
        });
    }

    /** Sends the agent SIGTERM or SIGKILL, and then does what its unit does. */
    void endAgent(boolean forcibly) {
        network.lab.end(List.of(node), forcibly);
        sites.sh(node, "dist='" + DIST + "'\n" + AFTER_STOP);
    }
}
