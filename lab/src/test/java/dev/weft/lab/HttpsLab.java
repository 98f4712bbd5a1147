package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.LabTool;
import java.nio.file.Path;
import java.util.List;

/** The machines of docs/3-how-to/https.md, before any of its commands, and an internet with Knot and Pebble. */
final class HttpsLab implements AutoCloseable {
    static final int LAPTOP = 1;
    static final int SERVER = 2;
    static final int CLOUD = 3;
    static final int PHONE = 4;
    static final int INTERNET = 5;

    static final Path PROGRAMS =
            Path.of("../target/https-programs").toAbsolutePath().normalize();
    static final Path NEWEST = PROGRAMS.resolveSibling("https-newest");
    static final String DNS_SECRET = "b25seS1mb3ItdGhlLWxhYg==";

    /** Pebble's root, on every machine. */
    static final String PUBLIC_ROOT = "/run/public-root.crt";

    private static final Path SCRIPT =
            Path.of("src/test/resources/dev/weft/lab/https-host.sh").toAbsolutePath();

    /** The proxies, folders and trusted roots of whoever runs the test do not apply in a node. */
    private static final String PROFILE = """
            unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY ${!XDG_*} DBUS_SESSION_BUS_ADDRESS
            export PATH=/run/bin:$PATH HOME=/run/home SSL_CERT_FILE=/run/acme.crt CURL_CA_BUNDLE=/run/public-root.crt
            umask 022
            cd
            """;

    final LivingNetwork network;

    HttpsLab(Path scratch) {
        network = new LivingNetwork("https", INTERNET, scratch);
    }

    /** @param isNewest whether the newest builds take the place of Debian's Caddy and nginx */
    void start(boolean isNewest) {
        // This comes first, because it empties /run.
        network.enrol(SERVER, LAPTOP, false, "name = \"server\"");
        network.enrol(CLOUD, LAPTOP, false, "name = \"cloud\"");
        for (int node = LAPTOP; node <= INTERNET; node++) {
            LabTool.run(
                    network.lab.inNode(
                            node,
                            List.of(
                                    "bash",
                                    SCRIPT.toString(),
                                    "machine",
                                    PROGRAMS.toString(),
                                    isNewest ? NEWEST.toString() : "")),
                    "");
            write(node, "/run/profile", PROFILE);
        }
        run(INTERNET, "https-host.sh internet " + DNS_SECRET);
        for (int node = LAPTOP; node <= INTERNET; node++) {
            write(node, "/run/acme.crt", run(INTERNET, "cat /run/internet/acme.crt"));
            write(node, PUBLIC_ROOT, run(INTERNET, "cat /run/internet/root.crt"));
        }
        network.configure(LAPTOP, "name = \"laptop\"");
        network.start(SERVER);
        network.start(CLOUD);
        settle();
        run(SERVER, "https-host.sh service");
        run(LAPTOP, "weft guest add phone --via cloud --output phone.conf");
        try (Sites sites = new Sites(network)) {
            sites.connectGuest(PHONE, run(LAPTOP, "cat phone.conf"));
        }
        run(PHONE, "cat /etc/wireguard/resolv.conf >/etc/resolv.conf");
    }

    void settle() {
        network.settle(List.of(LAPTOP, SERVER, CLOUD));
    }

    void write(int node, String path, String text) {
        LabTool.run(network.lab.inNode(node, List.of("sh", "-c", "umask 022; cat >" + path)), text);
    }

    /** Runs a script that must succeed, and returns all that it prints. */
    String run(int node, String script) {
        LabTool.Outcome outcome = attempt(node, script);
        assertThat(outcome.exitCode())
                .as(() -> script + "\n" + outcome.output()
                        + attempt(node, "tail -n 5 /run/https.log").output())
                .isZero();
        return outcome.output();
    }

    LabTool.Outcome attempt(int node, String script) {
        return network.lab.attempt(node, List.of("bash", "-ec", "exec 2>&1; source /run/profile\n" + script));
    }

    @Override
    public void close() {
        network.close();
    }
}
