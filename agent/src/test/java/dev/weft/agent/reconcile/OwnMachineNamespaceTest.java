package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.IpPrefix;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Machines whose programs, ports and address families differ from those of a fresh installation. */
@Tag("lab")
@Timeout(120)
class OwnMachineNamespaceTest extends NamespaceMesh {
    /** Mimics a security profile that lets it read only its own folder. */
    private static final String CONFINED_WG = """
            #!/bin/sh
            case "$*" in *private-key*) echo 'fopen: Permission denied' >&2; exit 1;; esac
            exec /run/wg "$@"
            """;

    OwnMachineNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void interfaceWorksWithAWgThatCannotReadKeyFiles() {
        node(1).run("cp", "/usr/bin/wg", "/run/wg");
        node(1).runner().run(List.of("sh", "-c", "cat >/run/confined; chmod 755 /run/confined"), CONFINED_WG);
        node(1).run("mount", "--bind", "/run/confined", "/usr/bin/wg");
        start(2);
        start(1);
        assertThat(node(1).problem()).isEmpty();
        awaitPings(1, 2);
    }

    @Test
    void interfaceGetsItsIpv4AddressWithoutIpv6() {
        node(1).run("sysctl", "-q", "net.ipv6.conf.default.disable_ipv6=1");
        start(2);
        Reconciler first = start(1);
        assertThat(node(1).problem()).isEmpty();
        assertThat(first.plan().isEmpty()).isTrue();
        assertThat(node(1).addresses()).isNotEmpty().allMatch(IpPrefix::isIpv4);

        node(1).run("sysctl", "-q", "net.ipv6.conf.wg0.disable_ipv6=0");
        Eventually.within(
                10_000, "both, when there is IPv6", () -> node(1).addresses().size() == 2);
    }

    @Test
    void occupiedPortIsReportedAndBoundOnceItIsFree() {
        node(1).machine().createInterface("other0");
        node(1).run("wg", "set", "other0", "listen-port", "51820");
        node(1).run("ip", "link", "set", "other0", "up");
        start(1);
        assertThat(node(1).problem()).startsWith("UDP port 51820 is taken by ").contains("listenPort");
        node(1).run("ip", "link", "delete", "other0");
        Eventually.within(10_000, "the port is its own", () -> node(1).problem().isEmpty());
    }
}
