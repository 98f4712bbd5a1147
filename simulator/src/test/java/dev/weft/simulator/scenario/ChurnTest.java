package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.simulator.engine.CollectionSizes;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A hundred ephemeral members a day come and go, for as many as {@code -Dsimulator.runners} says. Every other one has
 * an invite of its own, and every tenth vanishes without leaving. The three permanent members and the runners whose
 * joins are timed are whole protocol cores; of the other runners, only the signed entries are handed to a member.
 */
class ChurnTest {
    private static final int RUNNERS = Integer.getInteger("simulator.runners", 1_800);
    private static final int SAMPLES = Math.max(6, RUNNERS / 2_500);
    private static final int AT_ONCE = 10;
    private static final int SHARED_USES = 500;

    /** A list is among the tombstones, and in its feed's map and a list there, both of which are reached twice. */
    private static final long ELEMENTS_PER_LIST = 5;

    private static final long RUN_MILLIS = 30_000;
    private static final JoinTerms TERMS = new JoinTerms(List.of(), 60);

    private final Crypto crypto = new StandInCrypto();
    private final Random random = new Random(32);
    private final VirtualMesh mesh = new VirtualMesh(32, 3, 0);
    private final SimulatedNode owner = mesh.nodes.get(0);
    private final SimulatedNode member = mesh.nodes.get(1);

    /**
     * The state of a plain member.
     *
     * @param entries those that are held, without the full lists of forgotten members
     * @param elements in the collections of its core, without those lists and the bounded caches
     */
    private record Sample(
            int runners, long members, long entries, long bytes, long listBytes, long elements, long joinMillis) {}

    @Test
    @Tag("slow")
    void stateLevelsOffExceptForTheIdsOfForgottenMembers() {
        mesh.bootAll();
        mesh.run(5_000);
        List<Sample> samples = new ArrayList<>();
        InviteToken shared = invite(SHARED_USES);
        List<Entry> first = List.of();
        for (int count = 1; count <= RUNNERS; count++) {
            List<Entry> feed = feedOf(count % 2 == 0 ? invite(1) : shared, count % 10 != 0);
            first = count == 1 ? feed : first;
            mesh.command(
                    member, (core, at) -> assertThat(core.takeFound(feed, at)).isEmpty());
            shared = count % (2 * SHARED_USES) == 0 ? invite(SHARED_USES) : shared;
            if (count % AT_ONCE == 0) {
                mesh.run(RUN_MILLIS);
                mesh.skip(Duration.ofDays(1).toMillis() * AT_ONCE / 100 - RUN_MILLIS);
            }
            if (count % (RUNNERS / SAMPLES) == 0) {
                samples.add(sample(count));
                System.out.println(samples.get(samples.size() - 1));
            }
        }

        Sample last = samples.get(SAMPLES - 1);
        // History is held for a week after a checkpoint.
        List<Sample> steady =
                samples.stream().filter(sample -> sample.runners() >= 1_200).toList();
        for (ToLongFunction<Sample> size :
                List.<ToLongFunction<Sample>>of(Sample::entries, Sample::bytes, Sample::elements)) {
            assertThat(size.applyAsLong(last))
                    .as(samples.toString())
                    .isLessThan(size.applyAsLong(steady.get(0)) * 3 / 2);
        }
        assertThat(samples).allSatisfy(sample -> assertThat(sample.members()).isLessThan(6 * AT_ONCE));
        assertThat(last.listBytes()).isBetween(16L * (RUNNERS - 200), 30L * RUNNERS);
        assertThat(last.joinMillis()).isLessThan(5_000);
        List<Entry> again = first;
        mesh.command(member, (core, at) -> assertThat(core.takeFound(again, at)).hasSameSizeAs(again));
    }

    private InviteToken invite(int uses) {
        return mesh.invite(
                owner, new InviteRequest(uses == 1 ? Duration.ofHours(1) : Duration.ofDays(30), uses, false, TERMS));
    }

    private List<Entry> feedOf(InviteToken token, boolean leaves) {
        IdentityKeys keys = IdentityKeys.random(random);
        List<Entry> feed = new ArrayList<>(List.of(
                Enrolment.FirstEntry.admission(crypto, keys, token, mesh.clock().wallMillis())));
        List<Endpoint> nowhere = List.of(Endpoint.parse("192.0.2.1:51821"));
        Event announced =
                new Event.Announced("runner", crypto.agreementPublicKey(keys.wireguard()), nowhere, nowhere, List.of());
        for (Event event : leaves ? List.of(announced, new Event.Left()) : List.of(announced)) {
            Entry before = feed.get(feed.size() - 1);
            feed.add(Entry.sign(
                    crypto,
                    keys.signing(),
                    before.authorKey(),
                    before.sequence() + 1,
                    before.hash(),
                    before.time() + 1,
                    EventCodec.kind(event),
                    EventCodec.encode(event)));
        }
        return feed;
    }

    private Sample sample(int runners) {
        SimulatedNode newcomer = mesh.admit(invite(1));
        mesh.boot(newcomer);
        long joinMillis = mesh.runUntil(() -> newcomer.core().standing() == Snapshot.Standing.MEMBER, 300_000);
        mesh.leave(newcomer);
        mesh.run(3_000);
        newcomer.halt();
        List<Entry> held = member.core().ledger().feeds().held();
        List<Entry> others =
                held.stream().filter(entry -> !ForgettingCodec.isFull(entry)).toList();
        assertThat(member.disk.load()).hasSameSizeAs(held);
        AtomicLong elements = new AtomicLong();
        // An LruMap enforces its own maximum, which the caches of keys and pings reach only after 40,000 runners.
        CollectionSizes.visit(member.core(), LruMap.class::isInstance, (name, size) -> elements.addAndGet(size));
        elements.addAndGet(-ELEMENTS_PER_LIST * (held.size() - others.size()));
        return new Sample(
                runners,
                member.core().ledgerView().members().size(),
                others.size(),
                bytes(others),
                bytes(held) - bytes(others),
                elements.get(),
                joinMillis);
    }

    private static long bytes(List<Entry> entries) {
        return entries.stream().mapToLong(Entry::wireLength).sum();
    }
}
