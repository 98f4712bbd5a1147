package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static dev.weft.lab.NatLab.SECOND_OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Node3's router drops all UDP, and node1 offers TCP. */
@Tag("lab")
@Timeout(420)
class TcpLabTest {
    private static final int ROUTER = 2;
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final long BYTES = 10_000_000;

    /** Serves one user, and knows one name, which the machines behind it cannot resolve. */
    private static final String PROXY = """
            use IO::Socket::INET; use IO::Select; $SIG{CHLD} = "IGNORE";
            my $server = IO::Socket::INET->new(LocalPort => 3128, Listen => 5, ReuseAddr => 1) or die $@;
            while (my $client = $server->accept) {
              next if fork;
              my $head = "";
              sysread($client, $head, 1, length $head) or exit until $head =~ /\\r\\n\\r\\n$/;
              $head =~ /^Proxy-Authorization: Basic YW5uOnBAc3M=\\r$/m or syswrite($client, "HTTP/1.1 407 No\\r\\n\\r\\n"), exit;
              $head =~ /^CONNECT mesh.test:443 / or syswrite($client, "HTTP/1.1 403 No\\r\\n\\r\\n"), exit;
              my $far = IO::Socket::INET->new("198.18.0.1:443") or exit;
              syswrite($client, "HTTP/1.1 200 OK\\r\\n\\r\\n");
              my $both = IO::Select->new($client, $far);
              while (1) { for my $from ($both->can_read) {
                sysread($from, my $block, 65536) or exit; print { $from == $far ? $client : $far } $block } }
            }
            """;

    @AutoClose
    private NatLab nat;

    /** Not in the constructor, which JUnit also calls for a disabled test, and then never takes the lab down. */
    @BeforeEach
    void up() {
        nat = new NatLab("tcp", NatLab.Kind.ENDPOINT_INDEPENDENT);
    }

    @Test
    void aMachineWithoutUdpJoinsAndReachesEverybody() throws IOException {
        drop("meta l4proto udp");
        nat.found("relay = true\ntcpUrl = \"wss://198.18.0.1\"\n");
        nat.join(BEHIND_B, "");
        nat.join(BEHIND_A, "");
        awaitTcp();
        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        nat.transfer(OPEN, BEHIND_A, nat.address(BEHIND_A), BYTES);
        await("all are alive", () -> nat.mesh.allAlive(NatLab.ALL));
        assertThat(nat.weft(BEHIND_A, "status")).contains("over TCP");
        assertThat(ping(OPEN)).contains("direct, over TCP", "198.18.0.1:51820");
        assertThat(ping(BEHIND_B)).contains("relayed by node1, which cannot read the traffic and is reached over TCP");
        assertThat(nat.line(OPEN, BEHIND_A)).contains("up (over TCP)");
        await("a member with UDP keeps no connection", () -> !isConnected(BEHIND_B));
    }

    @Test
    @EnabledIfSystemProperty(named = "lab.nginx", matches = ".+", disabledReason = "the long form, of './run check'")
    void machineConnectsThroughAProxyToAMemberBehindNginx() throws IOException {
        Path folder = Files.createDirectories(
                Path.of("target", "tcp-lab-" + ProcessHandle.current().pid()).toAbsolutePath());
        drop("ip daddr { 198.18.0.1, 198.18.0.4 }");
        startNginx(folder);
        start(SECOND_OPEN, folder.resolve("proxy.log"), "perl", "-e", PROXY);
        nat.found("relay = true\ntcpUrl = \"https://mesh.test/weft\"\ntcpListen = \"127.0.0.1:51827\"\n");
        nat.join(BEHIND_B, "");

        useProxy(folder, "http://ann:wrong@198.18.0.6:3128");
        nat.join(BEHIND_A, "");
        await("status names the cause", () -> nat.weft(BEHIND_A, "status").contains("HTTP status 407"));
        assertThat(nat.story()).doesNotContain("wrong@");
        nat.lab.end(List.of(BEHIND_A), false);

        new Lab(nat.folder, new Launcher(useProxy(folder, "http://ann:p%40ss@198.18.0.6:3128/")))
                .start(List.of(BEHIND_A));
        awaitTcp();
        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        nat.transfer(BEHIND_B, BEHIND_A, nat.address(BEHIND_A), BYTES);

        nat.lab.end(List.of(OPEN), true);
        await("status names the cause", () -> nat.weft(BEHIND_A, "status").contains("HTTP status 502"));
        nat.lab.start(List.of(OPEN));
        awaitTcp();
    }

    /** With the {@code location} of the manual. */
    private void startNginx(Path folder) throws IOException {
        String manual = Files.readString(Path.of("..", "docs", "3-how-to", "tcp.md"));
        int location = manual.indexOf("location /weft");
        nat.run(
                OPEN,
                "sh",
                "-c",
                "cd \"$0\" && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=mesh.test -keyout key.pem -out cert.pem",
                folder.toString());
        Files.writeString(folder.resolve("nginx.conf"), """
                user root; daemon off; master_process off; pid nginx.pid;
                events {}
                http {
                  access_log off;
                  client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
                  server {
                    listen 443 ssl; ssl_certificate cert.pem; ssl_certificate_key key.pem;
                    %s
                  }
                }
                """.formatted(
                        manual.substring(location, manual.indexOf('}', location) + 1)));
        String nginx = Path.of(System.getProperty("lab.nginx")).toAbsolutePath().toString();
        start(OPEN, folder.resolve("nginx.log"), nginx, "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf");
    }

    private void start(int node, Path log, String... command) {
        LabTool.background(nat.lab.inNode(node, List.of(command)), nat.lab.environment(), log);
    }

    private Path useProxy(Path folder, String url) throws IOException {
        Path launcher = Files.writeString(
                folder.resolve("weft"),
                "#!/bin/sh\nHTTPS_PROXY='%s' NO_PROXY=localhost exec '%s' \"$@\"\n"
                        .formatted(url, Launcher.find().program()));
        nat.use(BEHIND_A, Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------")));
        return launcher;
    }

    private void drop(String packets) {
        nat.feed(ROUTER, """
                table ip hotel {
                  chain through {
                    type filter hook forward priority -10; policy accept;
                    %s drop
                  }
                }
                """.formatted(packets), "nft", "-f", "-");
    }

    private void awaitTcp() {
        await(
                "node3 reaches both over TCP",
                () -> nat.line(BEHIND_A, BEHIND_B).contains("relayed (node1, over TCP)")
                        && nat.pings(BEHIND_A, OPEN)
                        && nat.pings(BEHIND_A, BEHIND_B));
    }

    private boolean isConnected(int node) {
        return !nat.run(node, "ss", "-Htn", "state", "established", "dport", "443")
                .isBlank();
    }

    private String ping(int node) {
        return nat.lab.attempt(BEHIND_A, List.of("weft", "ping", "node" + node)).output();
    }

    private void await(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        assertThat(Deadline.of(LIMIT).eventually(condition))
                .as(() -> what + nat.story())
                .isTrue();
        System.out.printf("%s: after %.1f s%n", what, (System.nanoTime() - start) / 1e9);
    }
}
