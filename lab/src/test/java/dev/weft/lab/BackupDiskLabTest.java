package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Backs up and restores node2 while its disk is full or read-only. */
@WithLab(nodes = 2)
@LongForm
@Timeout(280)
class BackupDiskLabTest {
    private static final List<Integer> ALL = List.of(1, 2);
    private static final String DISK = "/var/lib/weft";
    private static final String FILL = "cat /dev/zero >>" + DISK + "/filler || true; ";

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void everyDiskYieldsABackupAndARefusedRestoreChangesNothing() {
        lab.end(List.of(2), false);
        sh("cp -a " + DISK + " /run/kept; mount -t tmpfs -o size=32m weft-lab " + DISK + "; cp -a /run/kept/. " + DISK);
        start();
        PublicKey32 retired = mesh.key(2);
        sh(FILL + "weft backup /run/full.tgz; rm " + DISK + "/filler; weft rotate-key");

        lab.end(List.of(2), true);
        sh("mount -o remount,ro " + DISK + "; weft backup /run/read-only.tgz");
        assertRefused("Read-only");
        sh("mount -o remount,rw " + DISK + "; rm " + DISK + "/weft/ledger.db.reserve " + DISK + "/weft/ledger.db-shm");
        sh(FILL + "weft backup /run/no-room.tgz");
        assertRefused("is full");

        sh("rm " + DISK + "/filler; weft down");
        assertThat(sh("weft restore /run/full.tgz --yes")).contains("keeps");
        start();
        assertThat(mesh.key(2)).isNotEqualTo(retired);
        for (String archive : List.of("read-only", "no-room")) {
            lab.end(List.of(2), false);
            sh("weft down; rm -r " + DISK + "/weft; weft restore /run/" + archive + ".tgz");
            start();
        }
    }

    private static void assertRefused(String reason) {
        assertThat(sh("! weft restore /run/full.tgz --yes")).contains(reason, "Nothing was changed");
        assertThat(sh("ls -A " + DISK + " >&2")).contains("weft").doesNotContain(".backup", ".old");
    }

    private static void start() {
        lab.start(List.of(2));
        assertThat(Deadline.of(Duration.ofSeconds(60))
                        .eventually(() -> mesh.allAlive(ALL)
                                && mesh.pings(1, mesh.addresses(2).get(0))))
                .isTrue();
    }

    /** Returns its standard error. */
    private static String sh(String line) {
        LabTool.Outcome outcome = lab.attempt(2, List.of("sh", "-ec", line));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.errors();
    }
}
