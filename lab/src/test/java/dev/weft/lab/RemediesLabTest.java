package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Prerequisite;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pastes the remedies of findings that only a whole agent or doctor has, and that no other lab is about. */
@Tag("lab")
@LongForm
@Timeout(600)
class RemediesLabTest {
    @TempDir
    private Path scratch;

    /** Nobody is invited or missing, so nobody asks the DHT. */
    @Test
    void loneMachineAtHome() {
        try (LivingNetwork network = new LivingNetwork("remedies", 1, scratch)) {
            RemedyUser user = new RemedyUser(network);
            Sites sites = new Sites(network);
            assertThat(user.read(1, "status")).containsPattern("'sudo\\s+weft\\s+invite'");

            assertThat(user.read(1, "page --admin"))
                    .contains("'sudo weft page --end'")
                    .doesNotContain("sudo sudo");

            user.mend(1, Code.NO_RECOVERY_PHRASE, "status");

            sites.sh(
                    1,
                    "weft export >/etc/weft/members; weft config set membersFile /etc/weft/members; weft plane use static; rm /etc/weft/members");
            user.mend(1, Code.PLANE_STALE, "status");

            sites.sh(1, "ip address flush dev eth0; ip address add 192.168.1.2/24 dev eth0");
            Eventually.holds(() -> assertThat(user.read(1, "doctor")).contains("[no-public-member]"));
            user.mend(1, Code.NO_PUBLIC_MEMBER, "doctor");
        }
    }

    @Test
    void relayAndAnchor() {
        try (LivingNetwork network =
                new LivingNetwork("remedies", 3, scratch, Launcher.find(), RecoveryPhrase.random(new Random(1)))) {
            RemedyUser user = new RemedyUser(network);
            network.install(2, 1, false, "publicEndpoint = \"198.18.0.2\"");
            network.install(3, 1, false);
            user.mend(2, Code.RELAYS_BY_DEFAULT, "status --wide");

            network.weft(1, "rendezvous", "on", "node3", "--bootstrap", "198.18.0.3:6881");
            network.weft(1, "revoke", "node3", "--yes");
            user.mend(2, Code.ANCHORS_GONE, "status");
        }
    }

    /**
     * The nodes share this machine's clock. So libfaketime sets back that of the commands, and a script stands for
     * timedatectl.
     */
    @Test
    void clock() throws IOException {
        Prerequisite.require(AlertsLabTest.fakeClock().isPresent(), "libfaketime");
        try (LivingNetwork network = new LivingNetwork("remedies", 2, scratch)) {
            RemedyUser user = new RemedyUser(network);
            network.install(2, 1, false);
            user.install(2, "timedatectl", """
                    case "$*" in
                        'set-ntp true') touch /run/ntp; rm -f /run/bin/weft ;;
                        'show -p CanNTP --value') echo yes ;;
                        'show -p NTP --value' | 'show -p NTPSynchronized --value') [ -e /run/ntp ] && echo yes || echo no ;;
                        *) exit 1 ;;
                    esac""");
            user.mend(2, Code.CLOCK_UNSYNCHRONISED, "doctor");

            new Sites(network).sh(2, "rm /run/ntp");
            user.install(
                    2,
                    "weft",
                    "LD_PRELOAD='%s' FAKETIME=-1h DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 exec '%s' \"$@\""
                            .formatted(
                                    AlertsLabTest.fakeClock().orElseThrow(),
                                    Launcher.find().program()));
            user.mend(2, Code.CLOCK_WRONG, "doctor");
        }
    }

    /** The agent is that of the previous version, and a script stands for systemctl. */
    @Test
    void agentOfAnEarlierVersion() {
        try (LivingNetwork network =
                new LivingNetwork("remedies", 1, scratch, new Launcher(EarlierVersion.previous()))) {
            network.runFromNowOn(Launcher.find());
            RemedyUser user = new RemedyUser(network);
            assertThat(user.read(1, "doctor"))
                    .as("without a service, which alone can restart it")
                    .contains("[agent-outdated]")
                    .doesNotContain("weft restart");

            new Sites(network)
                    .sh(1, "mkdir -p /run/systemd/system /etc/systemd/system; touch /etc/systemd/system/weft@.service");
            user.install(1, "systemctl", """
                    case $2 in
                        stop) kill %1$d; while grep -q . /proc/%1$d/cmdline; do sleep 0.1; done ;;
                        start) setsid --fork weft agent </dev/null >/run/agent.log 2>&1 ;;
                        show) grep -qsw ready /run/agent.log && echo ActiveState=active || echo ActiveState=activating ;;
                    esac""".formatted(
                            Lab.usable(network.lab.node(1).agent(), "the agent").pid()));
            user.mend(1, Code.AGENT_OUTDATED, "doctor");
        }
    }

    /**
     * The agent finds /etc/ssh read-only, as in its unit's sandbox. The real systemd-resolved runs, and the privileged
     * unit does not.
     */
    @Test
    void namesThatNobodyTakes() {
        try (LivingNetwork network = new LivingNetwork("remedies", 1, scratch)) {
            RemedyUser user = new RemedyUser(network);
            Sites sites = new Sites(network);
            network.stop(1);
            giveHostKey(sites);
            sites.sh(1, "rm -f /etc/ssh/weft_known_hosts");
            new NodeDaemon(
                    network.lab,
                    1,
                    List.of(
                            "unshare",
                            "--mount",
                            "sh",
                            "-ec",
                            "mount --bind -o ro /etc/ssh /etc/ssh; exec weft agent"));
            Eventually.holds(() -> network.weft(1, "status"));
            user.mend(1, Code.KNOWN_HOSTS_FAILED, "status");
            assertThat(sites.sh(1, "cat /etc/ssh/weft_known_hosts")).contains("node1.weft");

            sites.sh(1, "bash '%s' resolved start '%s'".formatted(HostLab.SCRIPT, HostLab.programs()));
            user.mend(1, Code.RESOLVER_UNREGISTERED, "status");
            assertThat(sites.sh(1, "resolvectl domain wg0")).contains("~weft");
        }
    }

    @Test
    void formerHostsFileIsCleared() {
        try (LivingNetwork network = new LivingNetwork("remedies", 1, scratch)) {
            Sites sites = new Sites(network);
            giveHostKey(sites);
            sites.sh(1, "echo '192.0.2.7 mine' >/run/hosts; weft restart");
            String named = "grep -ls node1.weft /etc/hosts /etc/ssh/weft_known_hosts /run/hosts | xargs";
            Runnable inEtc = () -> assertThat(sites.sh(1, named)).isEqualTo("/etc/hosts /etc/ssh/weft_known_hosts\n");
            Eventually.holds(inEtc);

            network.weft(1, "config", "set", "hostsFile", "/run/hosts");
            Eventually.holds(() -> assertThat(sites.sh(1, named)).isEqualTo("/run/hosts\n"));

            sites.sh(1, "sed -i /hostsFile/d /etc/weft/weft.toml; weft restart");
            Eventually.holds(inEtc);
            assertThat(sites.sh(1, "cat /run/hosts")).isEqualTo("192.0.2.7 mine\n");

            network.stop(1);
            network.weft(1, "config", "set", "hostsFile", "off");
            assertThat(sites.sh(1, named)).isBlank();
        }
    }

    private static void giveHostKey(Sites sites) {
        sites.sh(
                1,
                "mkdir -p /etc/ssh; ssh-keygen -q -t ed25519 -N '' -f /run/key; weft config set sshHostKey /run/key.pub");
    }
}
