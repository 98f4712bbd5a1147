package dev.weft.agent.rendezvous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.dht.DhtItem;
import dev.weft.agent.dht.DhtRequest;
import dev.weft.agent.dht.DhtResult;
import dev.weft.agent.dht.VirtualDht;
import dev.weft.agent.path.Candidates;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.RendezvousTicket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Schedules in virtual time, around a map that keeps the item with the highest sequence number as BEP 44 does. */
class ScheduleTest {
    private static final NetworkId NETWORK = NetworkId.of(new byte[] {1});
    private static final int HOUR = 3_600;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(1);
    private final PrivateKey32 secret = PrivateKey32.random(random);
    private final Map<PublicKey32, DhtItem> items = new HashMap<>();
    private final Host anchor = new Host(1, new Partner.Silent(id(2)));
    private final Host laptop = new Host(2, new Partner.Silent(id(1)));
    private long nowMillis;

    private static NodeId id(int number) {
        return new NodeId(number, number);
    }

    private final class Host {
        final Schedule schedule = new Schedule(random);
        final int number;
        List<Partner> partners;
        long clockSeconds = 1_800_000_000;
        int port;
        int puts;
        int rounds;
        int holders = 8;
        Consumer<DhtRequest> watcher = request -> {};

        Host(int number, Partner partner) {
            this.number = number;
            this.port = number;
            this.partners = List.of(partner);
        }

        void step() {
            schedule.want(
                    partners,
                    partner -> Optional.of(Mailbox.ofInvite(crypto, NETWORK, secret, number == 1)),
                    nowMillis);
            schedule.setOwn(
                    new EndpointRecord(id(number), List.of(Endpoint.parse("192.0.2.1:" + port)), List.of()),
                    true,
                    nowMillis);
            List<Exchange.Task> tasks = schedule.begin(nowMillis, clockSeconds + nowMillis / 1_000);
            rounds += tasks.isEmpty() ? 0 : 1;
            for (Exchange.Task task : tasks) {
                Optional<DhtItem> before =
                        Optional.ofNullable(items.get(task.request().key()));
                DhtItem item = task.request().item();
                if (item != null) {
                    puts++;
                    items.merge(item.key(), item, (old, next) -> next.sequence() > old.sequence() ? next : old);
                }
                watcher.accept(task.request());
                task.done().accept(new DhtResult(before, 8, holders), nowMillis);
            }
        }

        Candidates candidatesOf(int other) {
            return schedule.candidates(Set.of(id(other)), nowMillis).getOrDefault(id(other), Candidates.NONE);
        }

        List<Integer> portsOf(int other) {
            return candidatesOf(other).control().stream().map(Endpoint::port).toList();
        }
    }

    private void run(int seconds, Host... hosts) {
        for (int second = 0; second < seconds; second++) {
            List.of(hosts).forEach(Host::step);
            nowMillis += 1_000;
        }
    }

    @Test
    void briefSilenceContactsNobody() {
        run(3, anchor);
        anchor.partners = List.of();
        run(60, anchor);
        assertThat(anchor.rounds).isZero();
        assertThat(anchor.schedule.dueMillis()).isEmpty();
    }

    @Test
    void longWaitIsCheapAndEndsWithinFiveMinutes() {
        run(2 * HOUR, anchor);
        anchor.rounds = 0;
        anchor.puts = 0;
        run(24 * HOUR, anchor);
        assertThat(anchor.rounds).isEqualTo(24 * 12);
        assertThat(anchor.puts).isBetween(48, 49);
        run(5, anchor, laptop);
        assertThat(laptop.portsOf(1)).containsExactly(1);
        run(300, anchor, laptop);
        assertThat(anchor.portsOf(2)).containsExactly(2);
    }

    @Test
    void recordWithFewHoldersIsPublishedInEveryRoundUntilItHasMore() {
        anchor.holders = 3;
        run(HOUR, anchor);
        anchor.puts = 0;
        run(HOUR, anchor);
        assertThat(anchor.puts).isEqualTo(12);
        anchor.holders = 4;
        anchor.puts = 0;
        run(HOUR, anchor);
        assertThat(anchor.puts).isEqualTo(2);
    }

    /** The manual gives this figure. */
    @Test
    void lookupsForAnAbsentMemberCostFewMegabytesADay() {
        VirtualDht dht = new VirtualDht(40, 0, 150);
        run(HOUR, anchor);
        anchor.watcher = request -> anchor.holders = dht.run(request).stored();
        run(24 * HOUR, anchor);
        System.out.println("bytes of a day's lookups: " + dht.bytes);
        assertThat(dht.bytes).isBetween(1_000_000L, 4_000_000L);
    }

    @Test
    void eachSideLearnsThatItIsAwaited() {
        run(10, anchor, laptop);
        assertThat(anchor.schedule.found())
                .flatMap(EndpointRecord::awaited)
                .extracting(Endpoint::port)
                .containsExactly(1);
        assertThat(laptop.schedule.found())
                .flatMap(EndpointRecord::awaited)
                .extracting(Endpoint::port)
                .containsExactly(2);
    }

    @Test
    void ownMoveIsPublishedAtOnceAndRenewsTheUrgency() {
        run(HOUR, anchor, laptop);
        assertThat(laptop.candidatesOf(1).isUrgent()).isFalse();
        laptop.puts = 0;
        laptop.port = 9;
        run(1, laptop);
        assertThat(laptop.puts).isOne();
        assertThat(laptop.candidatesOf(1).isUrgent()).isTrue();
    }

    @Test
    void replayedRecordDisplacesNoNewerOneAndExpires() {
        run(8, anchor, laptop);
        Map<PublicKey32, DhtItem> old = Map.copyOf(items);
        laptop.port = 9;
        run(8, anchor, laptop);
        items.putAll(old);
        run(60, anchor);
        assertThat(anchor.portsOf(2)).containsExactly(9);
        run(3 * HOUR, anchor);
        assertThat(anchor.portsOf(2)).isEmpty();
    }

    @Test
    void restartWithAnEarlierClockOutbidsTheFormerRecord() {
        run(8, anchor, laptop);
        Host restarted = new Host(2, new Partner.Silent(id(1)));
        restarted.clockSeconds -= 600;
        restarted.port = 9;
        run(12, anchor, restarted);
        assertThat(anchor.portsOf(2)).containsExactly(9);
    }

    @Test
    void memberCannotSayWhereAnotherIs() {
        run(10, anchor, new Host(3, new Partner.Silent(id(1))));
        assertThat(anchor.schedule.found()).isEmpty();
    }

    @Test
    void candidatesOutlastTheSearchForAWhile() {
        run(8, anchor, laptop);
        anchor.partners = List.of();
        run(60, anchor);
        assertThat(anchor.portsOf(2)).containsExactly(2);
        assertThat(anchor.candidatesOf(2).isUrgent()).isFalse();
        run(70, anchor);
        assertThat(anchor.portsOf(2)).isEmpty();
    }

    @Test
    void holdersOfOneTokenGetTheirTurns() {
        Host inviter = new Host(
                1,
                new Partner.Invited(
                        Invite.sign(crypto, secret, NETWORK, crypto.signingPublicKey(secret), false, 1, 3)));
        Partner issuer = new Partner.Issuer(new StoredTicket(id(1), 1, new RendezvousTicket(secret, List.of())));
        List<Host> waiting = new ArrayList<>(List.of(new Host(2, issuer), new Host(3, issuer), new Host(4, issuer)));
        run(HOUR / 2, inviter);
        for (int second = 0; second < 60; second++) {
            waiting.forEach(Host::step);
            run(1, inviter);
            waiting.removeIf(host -> !inviter.portsOf(host.number).isEmpty());
        }
        assertThat(waiting).isEmpty();
    }
}
