package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.replication.CloneWarning;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.replication.RepeatSchedule;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.step.ThrottledLog;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node that was restored from a backup, wrote while it was alone, and then hears of what it had written before. */
class CloneTest extends BadInput {
    private static final int LATER = 8;
    private static final int PIECE = 4;

    /** Its entries from before the restore: the genesis, then a series of announcements. */
    private final List<Entry> before = new ArrayList<>();

    private void writeBefore() {
        Entry last = genesis;
        for (int i = 0; i < LATER; i++) {
            last = after(last);
            before.add(last);
        }
    }

    private Entry after(Entry last) {
        Announced announced =
                new Announced("before", crypto.agreementPublicKey(keys.wireguard()), List.of(), List.of(), List.of());
        return Entry.sign(
                crypto,
                keys.signing(),
                crypto.signingPublicKey(keys.signing()),
                last.sequence() + 1,
                last.hash(),
                HybridTime.of(Author.START_MILLIS + last.sequence()),
                EventCodec.kind(announced),
                EventCodec.encode(announced));
    }

    private void hear(Entry... entries) {
        core.receive(seal(new Gossip(0), entries), anna.address, now());
        core.takeStep();
    }

    private MemberStatus own() {
        return core.ledgerView().member(self).orElseThrow().status();
    }

    private void waitUntil(long end) {
        while (millis < end) {
            millis = Math.min(end, Math.max(millis + 1, core.nextWakeMillis()));
            core.wake(now());
            core.takeStep();
        }
    }

    @Test
    void lostHistoryInPiecesCausesOneForkDespiteAccusations() {
        writeBefore();
        Entry last = before.get(LATER - 1);
        for (int i = 0; i < LATER; i += PIECE) {
            hear(before.subList(i, i + PIECE).toArray(Entry[]::new));
            hear(anna.author.suspect(Author.lifeOf(before.get(i + PIECE - 1))));
            millis += 10;
        }
        waitUntil(millis + OwnFeed.SETTLED_MILLIS + 100);

        assertThat(core.ledger().contradictions(self))
                .extracting(Entry::sequence)
                .containsExactly(2L, 2L);
        assertThat(own()).isEqualTo(MemberStatus.ALIVE);
        assertThat(core.ledger().record(self).orElseThrow().incarnation().sequence())
                .isGreaterThan(last.sequence());
    }

    @Test
    void suspicionOfAPastIncarnationIsRefutedAtOnce() {
        writeBefore();
        hear(before.get(0), anna.author.suspect(Author.lifeOf(before.get(0))));
        assertThat(own()).isEqualTo(MemberStatus.ALIVE);
        hear(anna.author.suspect(core.ledger().record(self).orElseThrow().incarnation()));
        assertThat(own()).isEqualTo(MemberStatus.ALIVE);
        assertThat(core.ledger().contradictions(self)).hasSize(2);
    }

    @Test
    void delayedRefutationIsAlsoRepeated() {
        writeBefore();
        hear(before.subList(0, PIECE).toArray(Entry[]::new));
        hear(anna.author.suspect(Author.lifeOf(before.get(PIECE - 1))));
        assertThat(own()).isEqualTo(MemberStatus.SUSPECT);

        long refuted = refutations();
        long limit = millis + 2 * OwnFeed.SETTLED_MILLIS;
        while (refutations() == refuted && millis < limit) {
            waitUntil(millis + 1);
        }
        long refutedAt = millis;
        assertThat(refutedAt).isLessThan(limit);
        // The first round of gossip is over then, and the next one has not come.
        waitUntil(refutedAt + RepeatSchedule.REPEAT_DELAYS_MILLIS.get(0) - 1);
        long sent = sentGossip();
        waitUntil(refutedAt + RepeatSchedule.REPEAT_DELAYS_MILLIS.get(0));
        assertThat(sentGossip()).isGreaterThan(sent);
    }

    /** Its clone may have announced another address more recently; an invitee must still find this machine. */
    @Test
    void inviteListsThisMachinesEndpointBeforeItsClones() throws MalformedException {
        Endpoint here = Endpoint.of(SimulatedNode.addressOf(0));
        Endpoint copy = Endpoint.of(SimulatedNode.addressOf(77));
        Entry last = core.ledger().feeds().head(self).orElseThrow();
        Announced announced = new Announced(
                "founder", crypto.agreementPublicKey(keys.wireguard()), List.of(), List.of(copy), List.of());
        hear(Entry.sign(
                crypto,
                keys.signing(),
                crypto.signingPublicKey(keys.signing()),
                last.sequence() + 1,
                last.hash(),
                last.time() + 1,
                EventCodec.kind(announced),
                EventCodec.encode(announced)));
        assertThat(core.ledger().record(self).orElseThrow().controlEndpoints()).containsExactly(copy);
        assertThat(invite(1).contacts().get(0).endpoints()).containsExactly(here, copy);
    }

    @Test
    void cloneWarningIsCountedEachTimeAndLoggedOnceAMinute() {
        writeBefore();
        int lines = 0;
        for (Entry entry : before) {
            core.receive(seal(new Gossip(0), entry), anna.address, now());
            lines += warnings();
            millis += 100;
        }
        assertThat(lines).isEqualTo(1);
        assertThat(core.counters()).containsEntry(CloneWarning.NAME, (long) LATER);

        waitUntil(millis + ThrottledLog.REPEAT_INTERVAL_MILLIS);
        Entry last = before.get(LATER - 1);
        core.receive(seal(new Gossip(0), after(last)), anna.address, now());
        assertThat(warnings()).isEqualTo(1);
    }

    /** News goes out with the entry before it, and two entries may be more than one datagram holds. */
    @Test
    void newsOfAForkedFeedFitsTheDatagramLimit() {
        writeBefore();
        before.forEach(this::hear);
        waitUntil(millis + OwnFeed.SETTLED_MILLIS + 100);
        String value = "x".repeat(120);
        Map<String, String> attributes = Map.of("a", value, "b", value, "c", value, "d", value, "e", value);
        for (int port = 1; port <= 3; port++) {
            hear();
            core.announce(
                    new LocalFacts(
                            "founder",
                            crypto.agreementPublicKey(keys.wireguard()),
                            List.of(),
                            List.of(),
                            List.of(new Service("web", port, attributes))),
                    now());

            List<byte[]> sent =
                    core.takeStep().sends().stream().map(Step.Send::datagram).toList();
            assertThat(sent).allMatch(datagram -> datagram.length <= SealedDatagrams.MAX_DATAGRAM_BYTES);
            assertThat(sent.stream().flatMap(datagram -> anna.openPacket(datagram, controlKey).entries().stream()))
                    .contains(core.ledger().feeds().head(self).orElseThrow().wire());
            waitUntil(millis + 1_000);
        }
        assertThat(core.ledger().feeds().forkedAt(self)).isPresent();
    }

    private int warnings() {
        return (int) core.takeStep().logs().stream()
                .filter(line -> line.name().equals(CloneWarning.NAME))
                .count();
    }

    private long refutations() {
        return core.counters().getOrDefault("refutations", 0L);
    }

    private long sentGossip() {
        return core.counters().getOrDefault("sent.gossip", 0L);
    }
}
