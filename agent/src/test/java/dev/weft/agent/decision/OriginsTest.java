package dev.weft.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.routing.Guest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OriginsTest {
    private static final NodeId PHONE = Samples.node(8);

    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int laptop = mesh.join("laptop");

    @TempDir
    Path state;

    private List<Entry> signing(Runnable decisions) {
        List<Entry> before = mesh.copy().entries();
        decisions.run();
        return mesh.copy().entries().stream()
                .filter(entry -> !before.contains(entry))
                .toList();
    }

    private List<Entry> fromPhone(NodeId phone, Runnable decisions) {
        List<Entry> entries = signing(decisions);
        mesh.sign(new TrustChange.FromDevice(phone, "phone", entries));
        return entries;
    }

    private Origins origins() {
        return new Origins(mesh.copy());
    }

    private long notes() {
        return mesh.copy().entries().stream()
                .filter(entry -> entry.kind() == EventCodec.ORIGIN)
                .count();
    }

    @Test
    void nameOfTwoDevicesMeansNeither() {
        List<Entry> first = fromPhone(PHONE, () -> mesh.inviteBy(1));
        fromPhone(Samples.node(9), () -> mesh.inviteBy(1));

        assertThatThrownBy(() -> origins().find("Phone.weft")).hasMessageContaining(PHONE.toString());
        assertThat(origins().from(origins().find(PHONE.toString()).id()::equals))
                .isEqualTo(first);
    }

    @Test
    void renamedDeviceIsFoundByBothNames() {
        fromPhone(mesh.id(laptop), () -> mesh.inviteBy(1));

        assertThat(Stream.of("phone", "laptop").map(name -> origins().find(name).id()))
                .containsOnly(mesh.id(laptop));
    }

    @Test
    void nobodySpeaksForTheEntriesOfAnother() {
        mesh.sign(laptop, new TrustChange.FromDevice(PHONE, "phone", signing(() -> mesh.inviteBy(1))));

        assertThat(notes()).isOne();
        assertThat(origins().from(any -> true)).isEmpty();
    }

    @Test
    void oneEntryTooManyTakesASecondNote() {
        List<Entry> all = fromPhone(
                PHONE, () -> IntStream.rangeClosed(0, Event.Origin.MAX_ENTRIES).forEach(each -> mesh.inviteBy(1)));

        assertThat(notes()).isEqualTo(2);
        assertThat(origins().from(PHONE::equals)).isEqualTo(all);
    }

    @Test
    void notesOutlastCheckpointsAsTheirDecisionsDo() {
        Guest guest = new Guest("tablet", Samples.key(9), 7, mesh.id(1), null, List.of(), false);
        List<Entry> kept = new ArrayList<>(fromPhone(PHONE, () -> mesh.inviteBy(1)));
        kept.addAll(fromPhone(PHONE, () -> mesh.setRole(mesh.id(laptop), Role.ADMIN)));
        kept.addAll(fromPhone(PHONE, () -> mesh.applyRules("allow all to all")));
        kept.addAll(fromPhone(PHONE, () -> mesh.add(guest)));
        mesh.add(guest.tagged(List.of("kids")));
        mesh.applyRules("allow all to laptop");

        mesh.checkpoint(1);
        mesh.checkpoint(1);

        assertThat(origins().from(PHONE::equals)).isEqualTo(kept);
        assertThat(notes()).isEqualTo(kept.size());
    }

    private void startWith(String changes) {
        SecretFiles.write(state.resolve("console-changes"), changes.getBytes(StandardCharsets.UTF_8));
        FakeControlPlane plane = new FakeControlPlane();
        plane.follow(mesh);
        ConsoleFiles files = new ConsoleFiles(name -> Optional.of(state.resolve(name)));
        assertThat(new Decisions(plane, FakeClock.at(mesh.now()), files, (view, rules) -> Set.of()).maintain())
                .isTrue();
    }

    @Test
    void fileThatReturnsWithABackupIsTakenOverOnce() {
        Entry rules = signing(() -> mesh.applyRules("allow all to all")).get(0);
        String file = "weft console changes 1\n%1$d %1$d gone\nend\n".formatted(rules.sequence());

        startWith(file);
        startWith(file);

        assertThat(origins().from(origins().find("gone").id()::equals)).containsExactly(rules);
        assertThat(notes()).isOne();
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void damagedFileIsLeftAlone() {
        startWith("weft console changes 1\n2 2 laptop\n3\nend\n");

        assertThat(notes()).isZero();
        assertThat(state.resolve("console-changes")).exists();
    }
}
