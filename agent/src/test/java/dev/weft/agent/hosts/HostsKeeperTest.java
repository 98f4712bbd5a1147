package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import dev.weft.program.log.Logging;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsKeeperTest {
    private static final String BEFORE = "127.0.0.1 localhost\n";

    private final Snapshot snapshot = Samples.snapshot();
    private final Path folder;
    private final Path hosts;
    private final Path wanted;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final FakeClock clock = new FakeClock();

    HostsKeeperTest(@TempDir Path folder) throws IOException {
        this.folder = Files.createDirectory(folder.resolve("etc"));
        hosts = this.folder.resolve("hosts");
        wanted = folder.resolve("wanted");
        Files.writeString(hosts, BEFORE);
    }

    @BeforeEach
    void listen() {
        Logging.start(LogFormat.LOGFMT, LogLevel.INFO, new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void silence() {
        Logging.stop();
    }

    private HostsKeeper keeper() {
        return new HostsKeeper(hosts, wanted, clock);
    }

    private String logged() {
        return log.toString(StandardCharsets.UTF_8);
    }

    @Test
    void namesAreAddedAndRemovedAndTheFileKeepsItsPermissions() throws IOException {
        Files.setPosixFilePermissions(hosts, PosixFilePermissions.fromString("rw-rw-r--"));
        HostsKeeper keeper = keeper();

        keeper.update(snapshot);
        keeper.update(snapshot);

        assertThat(Files.readString(hosts)).startsWith(BEFORE).contains(" node2.weft ");
        assertThat(Files.getPosixFilePermissions(hosts)).isEqualTo(PosixFilePermissions.fromString("rw-rw-r--"));
        assertThat(logged()).containsOnlyOnce("names.written");
        try (var left = Files.list(folder)) {
            assertThat(left).containsExactly(hosts);
        }

        keeper.remove(snapshot);
        keeper.update(snapshot);
        assertThat(hosts).hasContent(BEFORE);
    }

    @Test
    void eachChangeIsLoggedWithTheEntryThatCausedIt() throws IOException {
        HostsKeeper keeper = keeper();
        keeper.update(snapshot);
        assertThat(logged()).contains("lines=3 cause=start");

        Member fourth = Samples.member(4, "node4", MemberStatus.ALIVE);
        List<Member> members = new ArrayList<>(snapshot.view().members());
        members.add(fourth);
        keeper.update(Samples.snapshot(members.toArray(Member[]::new)));
        assertThat(logged()).contains("lines=4 cause=" + fourth.cause().shortText());

        Files.writeString(hosts, BEFORE);
        keeper.update(Samples.snapshot(members.toArray(Member[]::new)));
        assertThat(logged()).contains("lines=4 cause=drift");
    }

    @Test
    void joinChangesTheFileOnce() throws IOException {
        MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
        HostsKeeper keeper = keeper();
        keeper.update(Plain.snapshot(1, mesh.id(1), Snapshot.Standing.MEMBER, mesh.view()));
        String before = Files.readString(hosts);
        int newcomer = mesh.admit();
        keeper.update(Plain.snapshot(1, mesh.id(1), Snapshot.Standing.MEMBER, mesh.view()));
        assertThat(mesh.view().members()).hasSize(2);
        assertThat(hosts).hasContent(before);

        mesh.announce(newcomer, "node2");
        keeper.update(Plain.snapshot(1, mesh.id(1), Snapshot.Standing.MEMBER, mesh.view()));
        assertThat(hosts).content().contains(" node2.weft ");
    }

    @Test
    void namesRemovedByAnotherProgramAreRestored() throws IOException {
        HostsKeeper keeper = keeper();
        keeper.update(snapshot);
        keeper.update(snapshot); // finds the file in order, and remembers that
        Files.writeString(hosts, "10.0.0.1 new\n");

        keeper.update(snapshot);

        assertThat(Files.readString(hosts)).startsWith("10.0.0.1 new\n").contains(" node2.weft ");
    }

    @Test
    void revokedMemberLosesAllNames() {
        HostsKeeper keeper = keeper();
        keeper.update(snapshot);
        keeper.update(Plain.snapshot(9, snapshot.self(), Snapshot.Standing.REVOKED, snapshot.view()));

        assertThat(hosts).hasContent(BEFORE);
    }

    @Test
    void disabledKeeperWritesNothing() {
        HostsKeeper keeper = new HostsKeeper(null, wanted, clock);
        keeper.update(snapshot);
        keeper.remove(snapshot);

        assertThat(hosts).hasContent(BEFORE);
        assertThat(wanted).doesNotExist();
    }

    @Test
    void symlinkIsFollowedAndAMissingFileIsCreated() throws IOException {
        Path link = folder.resolve("link");
        Files.createSymbolicLink(link, hosts);
        new HostsKeeper(link, wanted, clock).update(snapshot);
        assertThat(Files.readString(hosts)).contains(" node2.weft ");
        assertThat(link).isSymbolicLink();

        Path missing = folder.resolve("missing");
        new HostsKeeper(missing, wanted, clock).update(snapshot);
        assertThat(Files.readString(missing)).contains(" node2.weft ");
        assertThat(Files.getPosixFilePermissions(missing)).isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
    }

    @Test
    void keeperWaitsForAnotherWriterUntilItsLockIsStale() throws IOException {
        Path fresh = folder.resolve(".hosts.weft");
        Files.writeString(fresh, "half");
        Files.setLastModifiedTime(fresh, FileTime.fromMillis(clock.epochSeconds() * 1000));
        HostsKeeper keeper = keeper();
        keeper.update(snapshot);
        assertThat(hosts).hasContent(BEFORE);

        clock.nowMillis += 10_000;
        keeper.update(snapshot);
        assertThat(Files.readString(hosts)).startsWith(BEFORE).contains(" node2.weft ");
        assertThat(fresh).doesNotExist();
    }

    @Test
    void agentWithoutWriteAccessHandsTheNamesOver() throws IOException {
        // Where no file can be made, not even by root.
        Path forbidden = folder.resolve("none/hosts");
        HostsKeeper keeper = new HostsKeeper(forbidden, wanted, clock);
        keeper.update(snapshot);
        assertThat(logged()).doesNotContain("names.missing");
        assertThat(keeper.problem()).isEmpty();

        assertThat(WantedNames.apply(wanted, hosts, ShortNames.NONE, DomainConsent.NONE))
                .contains("lines of network");
        assertThat(Files.readString(hosts)).startsWith(BEFORE).contains(" node2.weft ");
        assertThat(WantedNames.apply(wanted, hosts, ShortNames.NONE, DomainConsent.NONE))
                .contains("already");
        assertThat(WantedNames.inFile(hosts, snapshot.view().network()))
                .isEqualTo(HostNames.of(snapshot.view()).lines());

        clock.nowMillis += HostsKeeper.HAND_OVER_TIMEOUT_MILLIS;
        keeper.update(snapshot);
        keeper.update(snapshot);
        assertThat(logged()).containsOnlyOnce("names.missing").contains("'weft restart'");
        assertThat(keeper.problem()).contains(forbidden.toString(), "nobody took the names", "weft restart");

        keeper.remove(snapshot);
        assertThat(WantedNames.apply(wanted, hosts, ShortNames.NONE, DomainConsent.NONE))
                .contains("0 lines");
        assertThat(hosts).hasContent(BEFORE);
    }

    /** The clock was set back, and an agent had been killed before. */
    @Test
    void lockDatedInTheFutureIsIgnored() throws IOException {
        Path fresh = folder.resolve(".hosts.weft");
        Files.writeString(fresh, "half");
        Files.setLastModifiedTime(fresh, FileTime.fromMillis((clock.epochSeconds() + 3_600) * 1000));
        keeper().update(snapshot);
        assertThat(Files.readString(hosts)).contains(" node2.weft ");
        assertThat(fresh).doesNotExist();
    }

    /** As for a membership that changes while a slow machine writes the names. */
    @Test
    void namesThatAreBeingWrittenAreNotMissing() {
        HandOver handOver = new HandOver(30_000);
        assertThat(handOver.isOverdue(List.of(), 0)).isFalse();
        assertThat(handOver.isOverdue(List.of(), 29_999)).isFalse();
        assertThat(handOver.isOverdue(List.of("one"), 30_000)).isFalse();
        assertThat(handOver.isOverdue(List.of("one"), 59_999)).isFalse();
        assertThat(handOver.isOverdue(List.of("one"), 60_000)).isTrue();
        handOver.done();
        assertThat(handOver.isOverdue(List.of("one"), 90_000)).isFalse();
    }

    @Test
    void namesHandedOverByAnAgentAreValidated() throws IOException {
        String network = snapshot.view().network().toString();
        for (String text : List.of(
                "",
                "office\n10.86.1.1 a.weft\n",
                network + "\n10.86.1.1 bank.example\n",
                network + "\n10.86.1.1 a.weft\n\n",
                network + "\n" + "x".repeat(WantedNames.MAX_BYTES))) {
            Files.writeString(wanted, text);
            assertThatExceptionOfType(HostsException.class)
                    .isThrownBy(() -> WantedNames.apply(wanted, hosts, ShortNames.NONE, DomainConsent.NONE));
        }
        Files.delete(wanted);
        Files.createSymbolicLink(wanted, Path.of("/etc/hostname"));
        assertThat(WantedNames.apply(wanted, hosts, ShortNames.NONE, DomainConsent.NONE))
                .contains("nothing to do");
        Files.delete(wanted);
        assertThat(WantedNames.apply(wanted, hosts, ShortNames.NONE, DomainConsent.NONE))
                .contains("nothing to do");
        assertThat(hosts).hasContent(BEFORE);
    }
}
