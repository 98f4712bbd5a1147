package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.EveryPart;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EventLoopTest {
    private static final long DEADLINE_MILLIS = 5_000;

    private final Random random = new Random(1);
    private final Crypto crypto = new StandInCrypto();
    private final IdentityKeys keys = IdentityKeys.random(random);

    /** What a store does when it cannot keep an entry. */
    private record Failing(Supplier<? extends Throwable> failure) implements FeedStore {
        @Override
        public List<Entry> load() {
            return List.of();
        }

        @Override
        public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
            Throwable thrown = entries.isEmpty() ? null : failure.get();
            if (thrown instanceof Error error) {
                throw error;
            }
            if (thrown instanceof RuntimeException exception) {
                throw exception;
            }
        }

        @Override
        public void tryWrite() {
            if (failure.get() instanceof StoreException refused) {
                throw refused;
            }
        }

        @Override
        public String maintain() {
            return "";
        }

        @Override
        public void close() {}
    }

    private record Running(EventLoop loop, CurrentCore core, Publisher publisher) implements AutoCloseable {
        @Override
        public void close() {
            loop.stop();
        }

        long failures() {
            return publisher.status().counters().getOrDefault(StepGuard.COUNTER, 0L);
        }
    }

    private Running start(Supplier<? extends Throwable> storeFailure) {
        return start(storeFailure, List.of());
    }

    private Running start(Supplier<? extends Throwable> storeFailure, List<Contact> contacts) {
        Entry genesis = Enrolment.FirstEntry.genesis(
                crypto,
                keys,
                "net",
                Ipv4Range.DEFAULT,
                new byte[Genesis.SALT_BYTES],
                Clock.system().wallMillis());
        Supplier<Ledger> stored = () -> {
            Ledger ledger = new Ledger(NetworkId.of(genesis.wire()), crypto, genesis.author());
            assertThat(ledger.offer(genesis).isTaken()).isTrue();
            return ledger;
        };
        CurrentCore core =
                new CurrentCore(new NodeCore(CoreConfig.DEFAULT, crypto, keys, stored.get(), contacts, random), stored);
        Publisher publisher = new Publisher(core);
        EventLoop loop = new EventLoop(
                UdpSockets.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                core,
                new Failing(storeFailure),
                publisher);
        loop.start(new LocalFacts(
                "one",
                crypto.agreementPublicKey(keys.wireguard()),
                List.of(Endpoint.parse("192.0.2.1:51820")),
                List.of(),
                List.of()));
        return new Running(loop, core, publisher);
    }

    @Test
    void aFirstSyncWhoseLastStepIsDiscardedBeginsAgain() {
        Running running = start(() -> new StoreException("the disk is full."));
        await(() -> running.publisher.status().storeTrouble().contains("signs nothing"));
        running.close();
        CurrentCore core = running.core;
        core.awaitFirstSync(() -> fail("the store was called whole"));
        core.get().holdsAllOf(null);
        assertThat(core.get().standing()).isEqualTo(Snapshot.Standing.MEMBER);

        core.replace("the disk is full.", Clock.system());
        core.allIsStored();
        assertThat(core.get().standing()).isEqualTo(Snapshot.Standing.JOINING);
    }

    @Test
    void errorIsReportedAsAFailure() throws Exception {
        try (Running running = start(() -> new OutOfMemoryError("Java heap space"))) {
            assertThat(running.loop.failure().get(5, TimeUnit.SECONDS)).contains("Java heap space");
        }
    }

    @Test
    void whatWasSignedAndNotStoredIsGoneAndNothingMoreIsSigned() throws Exception {
        try (Running running = start(() -> new StoreException("the disk is full."))) {
            await(() -> running.publisher.status().storeTrouble().contains("signs nothing"));
            LocalFacts rotated =
                    new LocalFacts("one", crypto.agreementPublicKey(keys.control()), List.of(), List.of(), List.of());
            List<BiConsumer<NodeCore, Moment>> signing = List.of(
                    NodeCore::leave,
                    (core, now) -> core.sign(new TrustChange.SignRules("allow all to all port 22", 0, false), now),
                    (core, now) -> core.announce(rotated, now));

            for (BiConsumer<NodeCore, Moment> command : signing) {
                assertThatThrownBy(() -> running.loop
                                .submit(now -> {
                                    command.accept(running.core.get(), now);
                                    return now;
                                })
                                .get(5, TimeUnit.SECONDS))
                        .hasMessageContaining("signs nothing until it can store it: the disk is full.");
            }
            assertThat(running.loop
                            .submit(now -> running.core.get().ledger().feeds().entryCount())
                            .get(5, TimeUnit.SECONDS))
                    .as("the genesis, without the announcement of the start")
                    .isEqualTo(1);
            assertThat(running.loop.failure()).isNotDone();
            assertThat(running.failures()).isZero();
        }
    }

    /** What was not stored must not be sent, whatever the reason. */
    @Test
    void aStoreThatFailsInAnUnexpectedWayEndsTheLoop() throws Exception {
        try (Running running = start(() -> new IllegalStateException("no such table"))) {
            assertThat(running.loop.failure().get(5, TimeUnit.SECONDS))
                    .contains("cannot store")
                    .contains("no such table");
        }
    }

    @Test
    void unexpectedExceptionInACommandIsReportedCountedAndSurvived() throws Exception {
        try (Running running = start(() -> null)) {
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> running.loop
                                .submit(now -> {
                                    throw new UnsupportedOperationException("IPv6 not available");
                                })
                                .get(5, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(UnsupportedOperationException.class);
            }
            assertThat(running.loop.submit(now -> "well").get(5, TimeUnit.SECONDS))
                    .isEqualTo("well");
            await(() -> running.failures() == 3);
            assertThat(running.loop.failure()).isNotDone();
        }
    }

    @Test
    void whatACallerChainsToAnAnswerDoesNotRunOnTheProbingThread() throws Exception {
        try (Running running = start(() -> null)) {
            for (boolean fails : List.of(false, true)) {
                CompletableFuture<Void> chained = new CompletableFuture<>();
                CompletableFuture<String> thread = running.loop
                        .submit(now -> {
                            chained.join();
                            return fails ? Integer.parseInt("refused") : 0;
                        })
                        .handle((value, failure) -> Thread.currentThread().getName());
                chained.complete(null);
                assertThat(thread.get(5, TimeUnit.SECONDS)).isNotEqualTo("weft-nodeplane");
            }
        }
    }

    /** A socket of an address family that this machine lacks throws exceptions of several kinds. */
    @Test
    void anEndpointOfAnyFamilyIsSurvived() throws Exception {
        Author other = new Author(crypto, random);
        Contact contact = new Contact(
                other.id,
                other.controlKey(),
                List.of(Endpoint.parse("[2001:db8::1]:51821"), Endpoint.parse("198.18.0.1:51821")));
        try (Running running = start(() -> null, List.of(contact))) {
            await(() -> running.publisher.status().counters().getOrDefault("sent.introduction", 0L) > 1);
            assertThat(running.loop.submit(now -> "well").get(5, TimeUnit.SECONDS))
                    .isEqualTo("well");
            assertThat(running.loop.failure()).isNotDone();
        }
    }

    @Test
    void failingPartDoesNotStopTheOthers() {
        List<String> done = new ArrayList<>();
        IllegalStateException first = new IllegalStateException("first");
        assertThatThrownBy(() -> EveryPart.run(
                        () -> done.add("a"),
                        () -> {
                            throw first;
                        },
                        () -> done.add("b"),
                        () -> {
                            throw new IllegalStateException("second");
                        }))
                .isSameAs(first)
                .hasSuppressedException(new IllegalStateException("second"));
        assertThat(done).containsExactly("a", "b");
    }

    private static void await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)).isLessThan(DEADLINE_MILLIS);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }
}
