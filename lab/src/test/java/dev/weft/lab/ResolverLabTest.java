package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Prerequisite;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The commands of docs/3-how-to/names.md, with the real dig, ssh and sshd. The server is node2; node1 is the owner. */
@WithLab(nodes = 3)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ResolverLabTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String DIG = "dig +tries=1 -p 61053 @node2.weft ";

    /** The machine's own ~/.ssh is not part of the lab. */
    private static final String SSH =
            "ssh -i /etc/ssh/ann -o IdentityAgent=none -o UserKnownHostsFile=/dev/null -o BatchMode=yes ";

    /** Where {@code ./run test --all} unpacks the Debian packages, without installing them. */
    private static final Path SSHD = Path.of("../target/sshd").toAbsolutePath().normalize();

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    @Order(1)
    void digFindsWildcardsServicesAndAddresses() throws IOException {
        String ipv4 = mesh.addresses(2).get(0);
        run(
                2,
                "curl -sf --unix-socket /run/weft/weft.sock -X PUT -H 'Content-Type: application/json'"
                        + " -d '{\"port\":8080}' http://weft/v1/services/wiki");
        String example = example("dig");
        await("the manual's questions", () -> output(2, example).equals(ipv4 + "\n0 1 8080 node2.weft."));

        await("over TCP", () -> output(1, DIG + "+short +tcp a.b.node2.weft").equals(ipv4));
        String overIpv6 = "dig +short -p 61053 @" + mesh.addresses(1).get(1) + " wiki.svc.weft";
        await("over IPv6", () -> output(1, overIpv6).equals(ipv4));
        for (String address : mesh.addresses(1)) {
            await(address, () -> output(1, DIG + "+short -x " + address).equals("node1.weft."));
        }
        await("the DO bit", () -> output(1, DIG + "+dnssec node2.weft").contains("flags: do;"));
        await("no such name", () -> output(1, DIG + "nobody.weft").contains("status: NXDOMAIN"));
        await("no other domain", () -> output(1, DIG + "other.example").contains("status: REFUSED"));
    }

    /** node1's address in the lab's LAN is not one of the mesh, and its packets arrive beside the tunnel. */
    @Test
    @Order(2)
    void aNeighbourInTheLanGetsNoAnswer() {
        String ipv4 = mesh.addresses(2).get(0);
        String route = ipv4 + "/32 via " + lanAddress(2);
        run(
                1,
                "ip route add " + route + " table 53 && ip rule add from " + lanAddress(1)
                        + " dport 61053 table 53 priority 1");
        String ask = "dig +tries=1 +time=1 -b " + lanAddress(1) + " -p 61053 @" + ipv4 + " node2.weft";

        assertThat(output(1, ask)).contains("timed out");
        assertThat(output(1, ask + " +tcp")).contains("timed out");
        run(1, "ip rule delete priority 1");
    }

    @Test
    @Order(3)
    void anOwnerNamesAHost() throws IOException {
        assertThat(run(1, example("weft name add"))).containsPattern("nas.weft +192.168.1.20 +node1 +in use");

        await("in the hosts file", () -> output(2, "getent hosts nas.weft").startsWith("192.168.1.20"));
        await("in the resolver", () -> output(2, DIG + "+short -x 192.168.1.20").equals("nas.weft."));
        assertThat(run(2, "weft name --json")).contains("\"192.168.1.20\"");
        assertThat(output(2, "weft name remove nas")).contains("only an owner");
        assertThat(output(1, "weft name add Node2.weft 192.168.1.2")).contains("is called 'node2'");
        assertThat(output(1, "weft name add tv 192.168.1.0/24")).contains("not an IP address");

        run(1, example("weft name remove"));
        await("gone again", () -> !output(2, "cat /etc/hosts").contains("nas"));
        assertThat(output(1, "weft name remove nas")).contains("no owner has given the name 'nas'");
    }

    @Test
    @Order(4)
    void sshAsksNothingAndRefusesAWrongKey() throws IOException {
        Prerequisite.require(Files.exists(SSHD), "an SSH server");
        run(
                1,
                "mkdir -p /etc/ssh/ssh_config.d && cd /etc/ssh && ssh-keygen -q -t ed25519 -N '' -f ann && cp --remove-destination '"
                        + Path.of("../agent/src/main/dist/weft.ssh_config").toAbsolutePath()
                        + "' ssh_config.d/weft.conf");
        run(2, """
                cd /etc/ssh && mkdir -p /run/sshd && chmod 755 /run/sshd && rm -f ssh_host_*
                printf 'sshd:*:4241:4241::/run/sshd:/bin/false\\nann:*:4242:4242::/:/bin/sh\\n' >>/etc/passwd
                echo '%s' >ann && chmod 644 ann
                ssh-keygen -q -t ed25519 -N '' -f next && ssh-keygen -q -t ecdsa -N '' -f other
                ssh-keygen -q -t ed25519 -N '' -f ssh_host_ed25519_key
                """.formatted(run(1, "cat /etc/ssh/ann.pub")));
        serve(22, "ssh_host_ed25519_key");
        serve(2201, "next");
        serve(2202, "other");
        String ssh = example("ssh").replace("ssh ", SSH);

        await("the first connection", () -> attempt(1, ssh).exitCode() == 0);
        for (int port : List.of(2201, 2202)) {
            String wrong = ssh.replace(SSH, SSH + "-o HostKeyAlias=node2.weft -p " + port + " ");
            await("the key at " + port, () -> output(1, wrong).contains("HOST IDENTIFICATION HAS CHANGED"));
            assertThat(attempt(1, wrong).exitCode()).isNotZero();
        }
        run(1, "printf 'Host box\\n HostName node2.weft\\nHost *\\nInclude /etc/ssh/ssh_config\\n' >/etc/ssh/ann.conf");
        for (String name : List.of("box", "Node2.WEFT")) {
            run(1, ssh.replace(SSH, SSH + "-F /etc/ssh/ann.conf ").replace("node2.weft", name));
        }
        assertThat(run(1, "ssh -G -T -o HostName=other.example node2.weft")).doesNotContain("weft_known_hosts");
        assertThat(run(1, "ssh -G -T other.example")).doesNotContain("weft");

        run(2, "cp /etc/ssh/next.pub /etc/ssh/ssh_host_ed25519_key.pub");
        await(
                "a new key counts",
                () -> attempt(1, ssh.replace(SSH, SSH + "-p 2201 ")).exitCode() == 0);
        assertThat(output(1, ssh)).contains("Host key verification failed");
    }

    @Test
    @Order(5)
    void aliasAndOwnDomainWorkWhereRootAgrees() throws IOException {
        Prerequisite.require(Files.exists(SSHD), "an SSH server");
        String ssh = SSH + "-o StrictHostKeyChecking=yes -p 2201 ann@%s true";
        run(1, example("weft name add photos").replace("server", "node2") + example("weft domain set"));

        await("the alias", () -> attempt(1, ssh.formatted("photos.weft")).exitCode() == 0);
        String consent = "weft dns accept home.example.org";
        await(
                "the remedy",
                () -> output(1, "weft status").replaceAll("\\s+", " ").contains(consent));
        assertThat(run(1, "cat /etc/hosts")).doesNotContain("example.org");
        await(
                "health",
                () -> attempt(1, "curl -sf http://127.0.0.1:51822/readyz").exitCode() == 0);

        run(1, consent + " && weft config add shortNames photos");
        for (String name : List.of("node2.home.example.org", "Photos.Home.example.org")) {
            await(name, () -> attempt(1, ssh.formatted(name)).exitCode() == 0);
        }
        String ipv4 = mesh.addresses(2).get(0);
        assertThat(run(1, "getent ahostsv4 photos.home.example.org")).startsWith(ipv4);
        assertThat(run(1, "getent ahostsv4 photos")).startsWith(ipv4);
        assertThat(run(1, "getent hosts " + ipv4)).containsPattern("^\\S+ +node2.weft");
        assertThat(output(1, SSH + "ann@photos.home.example.org true")).contains("HOST IDENTIFICATION HAS CHANGED");
        assertThat(run(1, "ssh -G -T other.home.example.org")).doesNotContain("weft");
        assertThat(run(2, "cat /etc/hosts")).contains("photos.weft").doesNotContain("example.org");
        await(
                "its resolver",
                () -> output(1, DIG + "+short a.photos.home.example.org").equals(ipv4));

        run(1, "weft domain set home.internal");
        await("another domain", () -> run(1, "cat /etc/hosts").contains("photos.home.internal"));
        await(
                "the end of the first",
                () -> !output(1, "cat /etc/hosts /etc/ssh/weft_config").contains("example.org"));
        assertThat(output(1, ssh.formatted("photos.home.internal"))).contains("Host key verification failed");
    }

    @Test
    @Order(6)
    void aRevokedMembersNameLeadsToNobodyUntilAnOwnerFreesIt() {
        Prerequisite.require(Files.exists(SSHD), "an SSH server");
        String ipv4 = mesh.addresses(2).get(0);
        String ssh = SSH + "-o StrictHostKeyChecking=yes -p 2201 ann@%s true";
        String byAddress = ssh.formatted(ipv4)
                .replace(SSH, SSH + "-o GlobalKnownHostsFile=/etc/ssh/weft_known_hosts -o HostKeyAlias=node3.weft ");
        run(1, "weft revoke node3 --yes");
        run(2, "weft config set name node3");

        await("the new name", () -> output(1, "cat /etc/hosts").matches("(?s).*" + ipv4 + " node3.*"));
        String instead = run(1, "getent hosts " + ipv4).split("\\s+", -1)[1];
        await("its longer name", () -> attempt(1, ssh.formatted(instead)).exitCode() == 0);
        assertThat(attempt(1, "ping -c1 -W1 node3.weft").exitCode()).isNotZero();
        assertThat(output(1, "dig +tries=1 -p 61053 @node1.weft node3.weft")).contains("status: NXDOMAIN");
        assertThat(output(1, byAddress)).contains("Host key verification failed");

        run(1, "weft name remove node3");
        await("the freed name", () -> attempt(1, ssh.formatted("node3.weft")).exitCode() == 0);
        run(1, byAddress);
        run(2, "weft config set name node2");
        await("its own name", () -> attempt(1, ssh.formatted("node2.weft")).exitCode() == 0);
    }

    @Test
    @Order(7)
    void namesOutliveTheAgentUntilDown() {
        lab.end(List.of(1), true);
        assertThat(run(1, "getent ahostsv4 node2.weft"))
                .startsWith(mesh.addresses(2).get(0));

        run(1, "weft down");
        assertThat(output(1, "cat /etc/hosts /etc/ssh/weft_*")).doesNotContain("node2");
    }

    private static void serve(int port, String key) {
        run(
                2,
                ("LD_LIBRARY_PATH=$(echo '%1$s'/usr/lib/*-linux-*) '%1$s/usr/sbin/sshd' -f /dev/null -p %2$d -h /etc/ssh/%3$s"
                                + " -E /run/sshd.log -o PidFile=none -o StrictModes=no -o AuthorizedKeysFile=/etc/ssh/ann"
                                + " $(for part in session auth; do program='%1$s'/usr/lib/openssh/sshd-$part;"
                                + " [ ! -e \"$program\" ] || echo \"-o Sshd${part}Path=$program\"; done)")
                        .formatted(SSHD, port, key));
    }

    private static String lanAddress(int node) {
        return run(node, "ip -4 -o address show dev eth0").replaceAll("(?s).*? inet ([0-9.]+).*", "$1");
    }

    /** The manual's block of commands that begins like this. */
    private static String example(String beginning) throws IOException {
        return Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/3-how-to/names.md")))
                .results()
                .map(block -> block.group(1).replace("server.weft", "node2.weft"))
                .filter(block -> block.startsWith(beginning))
                .findFirst()
                .orElseThrow();
    }

    private static LabTool.Outcome attempt(int node, String script) {
        return lab.attempt(node, List.of("sh", "-ec", "exec 2>&1\n" + script));
    }

    private static String output(int node, String script) {
        return attempt(node, script).output().strip();
    }

    private static String run(int node, String script) {
        LabTool.Outcome outcome = attempt(node, script);
        assertThat(outcome.exitCode()).as("%s: %s", script, outcome.output()).isZero();
        return outcome.output().strip();
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Deadline.of(SOON).until(condition))
                .as(() -> what + "\n" + LogTail.of(lab.folder().node("node2").agentLog())
                        + output(2, "cat /run/sshd.log"))
                .isTrue();
    }
}
