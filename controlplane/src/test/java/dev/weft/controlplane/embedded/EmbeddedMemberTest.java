package dev.weft.controlplane.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Awaited;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent.Kind;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.nodeplane.Enrolment;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class EmbeddedMemberTest {
    private static final InviteRequest ONE_USE = new InviteRequest(Duration.ofHours(1), 1, false);

    @TempDir
    private Path folder;

    private static Endpoint freeAddress() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return new Endpoint(InetAddress.getLoopbackAddress(), socket.getLocalPort());
        }
    }

    private static MemberConfig anyPort(String name) {
        return MemberConfig.of(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private EmbeddedMember found(String name) throws IOException {
        return EmbeddedMember.found(folder.resolve(name), name, freeAddress());
    }

    private EmbeddedMember join(String name, String token) throws IOException {
        return EmbeddedMember.join(folder.resolve(name), name, freeAddress(), token);
    }

    /** Without updates and suspicions, which depend on timing. */
    private static BlockingQueue<String> watch(EmbeddedMember member) {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        member.watch(event -> {
            if (event.kind() == Kind.JOINED || event.kind() == Kind.LEFT) {
                events.add(event.kind() + " " + event.member().name());
            }
        });
        return events;
    }

    @Test
    void newcomersAreReportedByNameAndThoseWhoLeftAreNoNews() throws Exception {
        try (EmbeddedMember ann = found("ann")) {
            assertThat(ann.members()).extracting(Member::name).containsExactly("ann");
            BlockingQueue<String> events = watch(ann);
            assertThat(events.take()).isEqualTo("JOINED ann");

            try (EmbeddedMember bob = join("bob", ann.invite(ONE_USE))) {
                assertThat(events.take()).isEqualTo("JOINED bob");
                assertThat(watch(bob)).containsExactlyInAnyOrder("JOINED ann", "JOINED bob");
                assertThatThrownBy(() -> bob.invite(ONE_USE)).isInstanceOf(ControlPlaneException.class);
                bob.leave();
            }

            assertThat(events.take()).isEqualTo("LEFT bob");
            assertThat(ann.members()).extracting(Member::name).containsExactly("ann");
            assertThat(watch(ann)).containsExactly("JOINED ann");
            assertThatThrownBy(() -> EmbeddedMember.resume(folder.resolve("bob"), "bob", freeAddress()))
                    .hasMessageContaining("has left");
        }
    }

    @Test
    void joinWithoutAnAnswerNamesTheAddressAndCanBeRepeated() throws Exception {
        Endpoint address = freeAddress();
        String token;
        try (EmbeddedMember ann = EmbeddedMember.found(folder.resolve("ann"), "ann", address)) {
            token = ann.invite(ONE_USE);
        }

        assertThatThrownBy(
                        () -> EmbeddedMember.join(folder.resolve("bob"), anyPort("bob"), token, Duration.ofSeconds(2)))
                .isInstanceOf(ControlPlaneException.class)
                .hasMessageContainingAll("no member has answered", address.toString());

        try (EmbeddedMember ann = EmbeddedMember.resume(folder.resolve("ann"), "ann", address);
                EmbeddedMember bob = join("bob", token)) {
            assertThat(bob.members()).extracting(Member::name).containsExactlyInAnyOrder("ann", "bob");
            assertThat(ann.failure()).isNotDone();
        }
    }

    @Test
    void mistakesAreRefusedBeforeAnythingIsWritten() throws Exception {
        Path ann = folder.resolve("ann");
        assertThatThrownBy(() -> EmbeddedMember.found(ann, "Ann", freeAddress()))
                .hasMessageContaining("not a valid name");
        assertThatThrownBy(() -> EmbeddedMember.found(ann, "ann", Endpoint.parse("0.0.0.0:7000")))
                .hasMessageContaining("name one address");
        assertThatThrownBy(() -> join("ann", "nonsense")).isInstanceOf(ControlPlaneException.class);
        assertThatThrownBy(() -> EmbeddedMember.resume(ann, "ann", freeAddress()))
                .hasMessageContaining("holds no membership");
        assertThat(ann).doesNotExist();

        found("ann").close();
        assertThatThrownBy(() -> found("ann")).hasMessageContaining("resume it");
    }

    @Test
    void theLastWhoMayInviteLeavesOnlyAfterHandingOver() throws Exception {
        try (EmbeddedMember ann = found("ann")) {
            BlockingQueue<String> events = watch(ann);
            try (EmbeddedMember bob = join("bob", ann.invite(ONE_USE))) {
                assertThat(List.of(events.take(), events.take())).contains("JOINED bob");

                assertThatThrownBy(ann::leave)
                        .isInstanceOf(ControlPlaneException.class)
                        .hasMessageContainingAll("nobody could invite", "setRole");
                assertThat(ann.invite(ONE_USE)).isNotEmpty();

                ann.controlPlane()
                        .governance()
                        .setRole(bob.controlPlane().snapshot().self(), Role.OWNER)
                        .get();
                ann.leave();
                Awaited.await(bob.controlPlane(), now -> now.view().count(MemberStatus.LEFT) == 1);
                try (EmbeddedMember carol = join("carol", bob.invite(ONE_USE))) {
                    assertThat(carol.members()).extracting(Member::name).containsExactlyInAnyOrder("bob", "carol");
                    carol.leave();
                }
                Awaited.await(bob.controlPlane(), now -> now.view().count(MemberStatus.LEFT) == 2);
                bob.leave();
            }
        }
    }

    @Test
    void anAdminGoesOnInvitingAfterTheFounderAndIsThenTheLast() throws Exception {
        try (EmbeddedMember ann = found("ann");
                EmbeddedMember bob = join("bob", ann.invite(new InviteRequest(Duration.ofHours(1), 1, true)))) {
            ann.leave();
            Awaited.await(bob.controlPlane(), now -> now.view().count(MemberStatus.LEFT) == 1);
            try (EmbeddedMember carol = join("carol", bob.invite(ONE_USE))) {
                assertThat(carol.members()).hasSize(2);
                assertThatThrownBy(bob::leave).hasMessageContainingAll("nobody could invite", "invite for an admin");
            }
        }
    }

    @Test
    void foundingAndJoiningCanBeRepeatedAfterATakenPort() throws Exception {
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Endpoint taken = new Endpoint(InetAddress.getLoopbackAddress(), other.getLocalPort());
            assertThatThrownBy(() -> EmbeddedMember.found(folder.resolve("ann"), "ann", taken))
                    .hasMessageContaining("another program is using it");
            try (EmbeddedMember ann = found("ann")) {
                String token = ann.invite(ONE_USE);
                assertThatThrownBy(() -> EmbeddedMember.join(folder.resolve("bob"), "bob", taken, token))
                        .hasMessageContaining("another program is using it");
                assertThatThrownBy(() -> found("bob")).hasMessageContaining("holds a membership already");
                try (EmbeddedMember bob = join("bob", token)) {
                    assertThat(bob.members()).hasSize(2);
                }
            }
        }
    }

    @Test
    void aWatcherThatThrowsMissesNoEventAndEndsNothing() throws Exception {
        try (EmbeddedMember ann = found("ann")) {
            Set<String> seen = ConcurrentHashMap.newKeySet();
            ann.watch(event -> {
                seen.add(event.member().name());
                if (!event.member().name().equals("ann")) {
                    throw new AssertionError("a test's assertion");
                }
            });
            ann.controlPlane().subscribe((snapshot, events) -> {
                if (!events.isEmpty()) {
                    throw new AssertionError("a test's assertion");
                }
            });
            try (EmbeddedMember bob = join("bob", ann.invite(ONE_USE));
                    EmbeddedMember carol = join("carol", ann.invite(ONE_USE))) {
                Awaited.await(
                        ann.controlPlane(),
                        now -> NamedEvents.current(now.view()).size() == 3);
                assertThat(seen).containsExactlyInAnyOrder("ann", "bob", "carol");
                assertThat(List.of(ann.failure(), bob.failure(), carol.failure()))
                        .noneMatch(Future::isDone);

                List<String> names = new CopyOnWriteArrayList<>();
                ann.watch(event -> {
                    names.add(event.member().name());
                    throw new IllegalStateException("a bug");
                });
                assertThat(names).contains("ann", "bob", "carol");
            }
        }
    }

    @Test
    void aMemberThatHasFailedShowsNobodyAsAlive() throws Exception {
        try (EmbeddedMember ann = found("ann")) {
            ann.watch(event -> {
                if (event.kind() == Kind.UPDATED) {
                    throw new OutOfMemoryError("made up");
                }
            });
            Member self = ann.members().get(0);
            ann.controlPlane()
                    .announce(
                            new LocalFacts("anne", self.wireguardKey(), List.of(), self.controlEndpoints(), List.of()));

            assertThat(ann.failure().get()).contains("made up");
            assertThatThrownBy(ann::members)
                    .isInstanceOf(ControlPlaneException.class)
                    .hasMessageContainingAll("made up", "resume");
        }
    }

    private static Member named(String name, EmbeddedMember seenBy) {
        return seenBy.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void metadataComesWithTheJoinAndEachChangeIsAnUpdate() throws Exception {
        Map<String, String> worker = Map.of("role", "worker", "http", "8080");
        Path bobs = folder.resolve("bob");
        try (EmbeddedMember ann = found("ann")) {
            BlockingQueue<Map<String, String>> told = new LinkedBlockingQueue<>();
            AtomicReference<Map<String, String>> last = new AtomicReference<>();
            ann.watch(event -> {
                Map<String, String> now = event.member().metadata();
                if (event.member().name().equals("bob") && !now.equals(last.getAndSet(now))) {
                    told.add(now);
                }
            });
            try (EmbeddedMember bob =
                    EmbeddedMember.join(bobs, anyPort("bob").withMetadata(worker), ann.invite(ONE_USE))) {
                assertThat(told.take()).isEqualTo(worker);
                assertThat(named("ann", bob).metadata()).isEmpty();

                Service web = new Service("web", 80, Map.of());
                Member self = bob.self();
                bob.controlPlane()
                        .announce(new LocalFacts(
                                "bob",
                                self.wireguardKey(),
                                List.of(),
                                self.controlEndpoints(),
                                List.of(self.services().get(0), web)))
                        .get();
                bob.setMetadata(Map.of("role", "draining"));
                assertThat(bob.self().metadata()).isEqualTo(Map.of("role", "draining"));
                assertThat(told.take()).isEqualTo(Map.of("role", "draining"));
                assertThat(named("bob", ann).services()).contains(web);
            }
            try (EmbeddedMember bob = EmbeddedMember.resume(bobs, anyPort("bob").withMetadata(worker))) {
                assertThat(bob.self().metadata()).isEqualTo(worker);
                assertThat(told.take()).isEqualTo(worker);
                assertThat(named("bob", ann).controlEndpoints()).containsExactly(Endpoint.of(bob.boundAddress()));

                bob.setMetadata(Map.of());
                assertThat(told.take()).isEmpty();
            }
        }
    }

    private static Map<String, String> metadata(int keys, int bytesEach) {
        return IntStream.range(0, keys)
                .boxed()
                .collect(Collectors.toMap(key -> String.valueOf(key).repeat(32), key -> "v".repeat(bytesEach - 32)));
    }

    @Test
    void metadataWithinThePromisedSizeFitsAndMoreIsRefused() {
        Path ann = folder.resolve("ann");
        MemberConfig longest = anyPort("a".repeat(63)).advertising(Endpoint.parse("[::1]:65535"));
        assertThatThrownBy(() -> EmbeddedMember.found(ann, longest.withMetadata(metadata(9, 33))))
                .hasMessageContaining("at most 8 keys");
        assertThatThrownBy(() -> EmbeddedMember.found(ann, longest.withMetadata(metadata(8, 160))))
                .hasMessageContaining("does not fit");
        assertThat(ann).doesNotExist();

        try (EmbeddedMember member = EmbeddedMember.found(ann, longest.withMetadata(metadata(8, 64)))) {
            assertThatThrownBy(() -> member.setMetadata(metadata(1, 161))).hasMessageContaining("up to 128");
            assertThatThrownBy(() -> member.setMetadata(metadata(8, 160))).hasMessageContaining("does not fit");
            assertThat(member.self().metadata()).isEqualTo(metadata(8, 64));
        }
    }

    @Test
    void aMemberBindsTheWildcardAndAnyPortAndAdvertisesOneAddress() {
        InetAddress advertised = Endpoint.parseAddress("127.0.0.2");
        MemberConfig config = MemberConfig.of("ann", new InetSocketAddress("0.0.0.0", 0));
        try (EmbeddedMember ann = EmbeddedMember.found(folder.resolve("ann"), config.advertising(advertised));
                EmbeddedMember bob = EmbeddedMember.join(folder.resolve("bob"), anyPort("bob"), ann.invite(ONE_USE))) {
            assertThat(ann.boundAddress().getAddress().isAnyLocalAddress()).isTrue();
            assertThat(named("ann", bob).controlEndpoints())
                    .containsExactly(new Endpoint(advertised, ann.boundAddress().getPort()));
        }
    }

    /** Forwards a port for one client, as the host of a container does. It ends when the socket is closed. */
    private static void forward(DatagramSocket published, InetSocketAddress inside) {
        SocketAddress client = inside;
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
                published.receive(packet);
                boolean isInbound = !packet.getSocketAddress().equals(inside);
                client = isInbound ? packet.getSocketAddress() : client;
                packet.setSocketAddress(isInbound ? inside : client);
                published.send(packet);
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    @Test
    void aNewcomerReachesAMemberAtItsForwardedPort() throws Exception {
        try (DatagramSocket published = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Endpoint outside = new Endpoint(InetAddress.getLoopbackAddress(), published.getLocalPort());
            try (EmbeddedMember ann =
                    EmbeddedMember.found(folder.resolve("ann"), anyPort("ann").advertising(outside))) {
                new Thread(() -> forward(published, ann.boundAddress())).start();
                String token = ann.invite(ONE_USE);
                assertThat(Enrolment.read(token).contacts().get(0).endpoints()).containsExactly(outside);
                try (EmbeddedMember bob = join("bob", token)) {
                    assertThat(named("ann", bob).controlEndpoints()).containsExactly(outside);
                }
            }
        }
    }

    @Test
    @Tag("slow")
    @SuppressWarnings("try") // ann is closed early, and an AutoCloseable may throw anything
    void aMemberOfThePreviousVersionPassesMetadataOn() throws Exception {
        URL[] jar = {
            EarlierVersion.previous()
                    .resolve("../../../../target/weft.jar")
                    .normalize()
                    .toUri()
                    .toURL()
        };
        Map<String, String> worker = Map.of("role", "worker");
        try (URLClassLoader earlier = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
                EmbeddedMember ann = EmbeddedMember.found(
                        folder.resolve("ann"), anyPort("ann").withMetadata(worker))) {
            // The earlier version unpacks its own SQLite, and this may name the folder of a test that has ended.
            System.clearProperty("org.sqlite.tmpdir");
            Class<?> member = earlier.loadClass(EmbeddedMember.class.getName());
            Class<?> endpoint = earlier.loadClass(Endpoint.class.getName());
            Class<?> request = earlier.loadClass(InviteRequest.class.getName());
            Object address = endpoint.getMethod("parse", String.class)
                    .invoke(null, freeAddress().toString());
            String forAnAdmin = ann.invite(new InviteRequest(Duration.ofHours(1), 1, true));
            try (AutoCloseable bob =
                    (AutoCloseable) member.getMethod("join", Path.class, String.class, endpoint, String.class)
                            .invoke(null, folder.resolve("bob"), "bob", address, forAnAdmin)) {
                ann.close();
                Object oneUse = request.getConstructor(Duration.class, int.class, boolean.class)
                        .newInstance(Duration.ofHours(1), 1, false);
                try (EmbeddedMember carol = join(
                        "carol", (String) member.getMethod("invite", request).invoke(bob, oneUse))) {
                    assertThat(named("ann", carol).metadata()).isEqualTo(worker);
                    assertThat(named("bob", carol).metadata()).isEmpty();
                }
            }
        }
    }
}
