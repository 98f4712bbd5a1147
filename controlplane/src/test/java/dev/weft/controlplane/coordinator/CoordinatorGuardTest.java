package dev.weft.controlplane.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Failure;
import dev.weft.controlplane.coordinator.protocol.Bodies;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Problem;
import dev.weft.controlplane.coordinator.protocol.Bodies.Register;
import dev.weft.controlplane.coordinator.protocol.Bodies.Registered;
import dev.weft.controlplane.coordinator.protocol.Bodies.Taken;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.protocol.Registration;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the coordinator refuses gets a clear error, is counted, and changes nothing. */
class CoordinatorGuardTest {
    private static final InetSocketAddress ELSEWHERE = InetSocketAddress.createUnresolved("elsewhere", 1);

    private final CoordinatorWorld world = new CoordinatorWorld(3, 4);
    private final SimulatedCoordinator coordinator = world.coordinator;
    private String token = "";
    private long digest;

    @BeforeEach
    void settle() throws MalformedException {
        world.runUntil(10_000, world::allInStep);
        world.run(2_000);
        digest = coordinator.ledger().digest();
        SimulatedMachine machine = world.machine(2);
        machine.isRunning = false;
        var reply = register(machine.author, world.network, Long.MAX_VALUE / 4, List.of());
        token = JsonText.read(reply.getValue(), Registered.class).token();
    }

    @AfterEach
    void nothingHasChanged() {
        assertThat(coordinator.ledger().digest()).isEqualTo(digest);
        assertThat(coordinator.statusOf(world.machine(1).id())).isEqualTo("alive");
        assertThat(coordinator.statusOf(world.machine(3).id())).isEqualTo("alive");
    }

    private Map.Entry<Integer, byte[]> register(Author author, NetworkId network, long number, List<byte[]> shown) {
        return post(
                "/v1/register",
                JsonText.write(Registration.sign(
                        world.crypto,
                        author.keys.signing(),
                        network,
                        SimulatedCoordinator.TLS_KEY,
                        number,
                        false,
                        shown)));
    }

    private Map.Entry<Integer, byte[]> post(String path, byte[] body) {
        return coordinator.ask("POST", path, token, body, world.now());
    }

    private void refused(Map.Entry<Integer, byte[]> reply, Reason reason, String... words) throws MalformedException {
        Problem problem = JsonText.read(reply.getValue(), Problem.class);
        assertThat(problem.title()).isEqualTo(reason.word());
        assertThat(reply.getKey()).isEqualTo(reason.status()).isEqualTo(problem.status());
        assertThat(problem.detail()).isNotBlank();
        assertThat(words).allSatisfy(word -> assertThat(problem.detail()).contains(word));
        assertThat(coordinator.count("refused." + reason.word())).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "null",
                "{}",
                "{\"entries\":[null],\"more\":false}",
                "{\"entries\":[\"%%\"],\"more\":0}"
            })
    void malformedJsonIsRefused(String body) throws MalformedException {
        for (String path : List.of("/v1/register", "/v1/compare", "/v1/entries", "/v1/entries/wanted")) {
            refused(post(path, body.getBytes(StandardCharsets.UTF_8)), Reason.MALFORMED);
        }
    }

    @Test
    void aPartThatHasFailedShowsInTheHealthAndTheMetrics() throws Exception {
        Moment now = new Moment(0, 0);
        assertThat(coordinator.ask("GET", "/healthz", "", new byte[0], now).getKey())
                .isEqualTo(200);
        coordinator
                .loops
                .open("reports")
                .start("test", () -> {
                    throw new IllegalStateException("planted");
                })
                .get(20, TimeUnit.SECONDS);

        assertThat(coordinator.ask("GET", "/healthz", "", new byte[0], now).getKey())
                .isEqualTo(503);
        assertThat(coordinator.ask("GET", "/metrics", "", new byte[0], now).getValue())
                .asString(StandardCharsets.UTF_8)
                .contains("weft_coordinator_healthy 0");
    }

    @Test
    void malformedAndForgedEntriesAreRefused() throws MalformedException {
        byte[] altered = world.machine(1).announce("altered", world.now()).wire();
        altered[altered.length - 1] ^= 1;
        var reply = post("/v1/entries", JsonText.write(new Entries(List.of(new byte[] {1, 2, 3}, altered), false)));

        Taken taken = JsonText.read(reply.getValue(), Taken.class);
        assertThat(taken.taken()).isZero();
        assertThat(taken.refused()).extracting(Bodies.Refused::reason).anyMatch(reason -> reason.contains("malformed"));
        assertThat(taken.refused()).extracting(Bodies.Refused::reason).contains("bad-signature");
        assertThat(coordinator.count("entries.bad-signature")).isEqualTo(1);
    }

    @Test
    void entriesOfAnotherNetworkAreRefused() throws MalformedException {
        CoordinatorWorld other = new CoordinatorWorld(2, 98);
        List<byte[]> foreign = other.machine(1).ledger.feeds().entries().stream()
                .map(Entry::wire)
                .toList();
        Taken taken = JsonText.read(
                post("/v1/entries", JsonText.write(new Entries(foreign, false))).getValue(), Taken.class);
        assertThat(taken.taken()).isZero();
        assertThat(taken.refused()).extracting(Bodies.Refused::reason).contains("foreign-network");
    }

    @Test
    void registrationForAnotherNetworkIsRefused() throws MalformedException {
        refused(
                register(world.machine(2).author, new NetworkId(1, 2), Long.MAX_VALUE / 3, List.of()),
                Reason.OTHER_NETWORK,
                "serves network " + world.network);
    }

    @Test
    void strangerCannotRegister() throws MalformedException {
        Author stranger = new Author(world.crypto, world.random);
        refused(register(stranger, world.network, 1, List.of()), Reason.STRANGER, stranger.id.shortText());
        PrivateKey32 key = PrivateKey32.random(world.random);
        // It invites itself.
        Entry admission = stranger.join(stranger.invite(world.network, key, true, Long.MAX_VALUE >> 20, 1), key);
        refused(register(stranger, world.network, 2, List.of(admission.wire())), Reason.STRANGER);
    }

    @Test
    void forgedRegistrationIsRefused() throws MalformedException {
        var genuine = Registration.sign(
                world.crypto,
                world.machine(2).author.keys.signing(),
                world.network,
                "sha256//of-another-coordinator",
                Long.MAX_VALUE / 3,
                false,
                List.of());
        refused(post("/v1/register", JsonText.write(genuine)), Reason.FORGED, "this coordinator's key");
    }

    @Test
    void replayedRegistrationIsRefused() throws MalformedException {
        refused(
                register(world.machine(2).author, world.network, Long.MAX_VALUE / 4, List.of()),
                Reason.REPLAYED,
                "has registered with number");
    }

    private Register signed(long number, boolean visit) {
        return Registration.sign(
                world.crypto,
                world.machine(2).author.keys.signing(),
                world.network,
                SimulatedCoordinator.TLS_KEY,
                number,
                visit,
                List.of());
    }

    private Map.Entry<Integer, byte[]> send(Register signed, boolean visit) {
        return post(
                "/v1/register",
                JsonText.write(new Register(
                        signed.network(), signed.key(), signed.number(), visit, signed.signature(), List.of())));
    }

    @Test
    void visitPassedOffAsASessionIsRefused() throws MalformedException {
        Register visit = signed(Long.MAX_VALUE / 3, true);
        refused(send(visit, false), Reason.FORGED);
        assertThat(send(visit, true).getKey()).isEqualTo(200);
        refused(send(visit, true), Reason.REPLAYED);
    }

    @Test
    void sessionPassedOffAsAVisitIsRefused() throws MalformedException {
        Register session = signed(Long.MAX_VALUE / 3, false);
        refused(send(session, true), Reason.FORGED);
        assertThat(send(session, false).getKey()).isEqualTo(200);
    }

    @Test
    void previewRetriesAfterAUsedNumberAndSignsOnlyVisits() throws CoordinatorException {
        assertThat(send(signed(Long.MAX_VALUE / 3, true), true).getKey()).isEqualTo(200);
        List<Register> sent = new ArrayList<>();
        SimulatedMachine machine = world.machine(2);
        CoordinatorAddress address = new CoordinatorAddress("coordinator.example", 1, SimulatedCoordinator.TLS_KEY);
        Previewer previewer = new Previewer(address, world.network, machine, ask -> {
            if (ask.path().equals(RegistrationClient.PATH)) {
                sent.add(read(ask.body()));
            }
            var reply = coordinator.ask("POST", ask.path(), ask.token(), ask.body(), world.now());
            return new Answer(reply.getKey(), reply.getValue(), Failure.NONE, "");
        });
        var client = new RegistrationClient(address, machine.author.keys, world.network, world.crypto, machine);
        assertThat(previewer.preview(client, world.now()).members()).isEqualTo(3);
        assertThat(sent).hasSize(2).allMatch(Register::visit);
    }

    private static Register read(byte[] body) {
        try {
            return JsonText.read(body, Register.class);
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void oversizedRequestsAreRefused() throws MalformedException {
        refused(post("/v1/entries", new byte[3 << 20]), Reason.TOO_LARGE, "bytes");
        List<byte[]> many = Collections.nCopies(Bodies.MAX_ENTRIES + 1, new byte[] {1});
        refused(post("/v1/entries", JsonText.write(new Entries(many, false))), Reason.TOO_LARGE, "at most 1000");
    }

    @Test
    void requestsAndRegistrationsAreRateLimited() throws MalformedException {
        Map.Entry<Integer, byte[]> reply = Map.entry(200, new byte[0]);
        byte[] question = JsonText.write(world.machine(1).read(Differences::question));
        for (int i = 0; i < 1_000 && reply.getKey() == 200; i++) {
            reply = post("/v1/compare", question);
        }
        refused(reply, Reason.TOO_MANY, "too many requests");
        for (int i = 0; i < 5_000 && !coordinatorIsBusy(reply); i++) {
            reply = register(world.machine(2).author, new NetworkId(1, 2), i, List.of());
        }
        refused(reply, Reason.TOO_MANY, "too many machines are registering");
    }

    private static boolean coordinatorIsBusy(Map.Entry<Integer, byte[]> reply) {
        return new String(reply.getValue(), StandardCharsets.UTF_8).contains("too many machines");
    }

    @Test
    void readingNeedsAValidToken() throws MalformedException {
        for (String path : List.of("/v1/members", "/v1/entries?author=x")) {
            refused(coordinator.ask("GET", path, "", new byte[0], world.now()), Reason.NO_ACCESS, "reader.token");
        }
        refused(
                coordinator.ask("GET", "/v1/members", token.replaceAll(".$", "x"), new byte[0], world.now()),
                Reason.NO_ACCESS);
        refused(coordinator.ask("GET", "/v2", token, new byte[0], world.now()), Reason.NOT_FOUND);
    }

    @Test
    void replayedForgedAndMalformedReportsAreRefused() {
        byte[] overheard = world.overheard.get(world.overheard.size() - 1).datagram();
        coordinator.receive(overheard, ELSEWHERE, world.now());
        coordinator.receive(overheard, ELSEWHERE, world.now());
        assertThat(coordinator.count("refused.replayed")).isPositive();

        byte[] forged = overheard.clone();
        forged[32]++; // a higher counter
        coordinator.receive(forged, ELSEWHERE, world.now());
        assertThat(coordinator.count("refused.forged")).isEqualTo(1);

        coordinator.receive(new byte[0], ELSEWHERE, world.now());
        coordinator.receive(new byte[2_000], ELSEWHERE, world.now());
        coordinator.receive(new byte[100], ELSEWHERE, world.now());
        assertThat(coordinator.count("refused.malformed")).isEqualTo(3);

        forged[1]++; // another machine
        coordinator.receive(forged, ELSEWHERE, world.now());
        assertThat(coordinator.count("refused.stranger")).isEqualTo(1);
    }

    /** Reports from before a restart prove nothing: an eavesdropper may have recorded them. */
    @Test
    void reportsFromBeforeARestartDoNotReviveAMachine() {
        SimulatedMachine dead = world.machine(2);
        byte[] kept = world.overheard.stream()
                .filter(sent -> sent.machine().equals(dead.address))
                .reduce((first, second) -> second)
                .orElseThrow()
                .datagram();
        coordinator.start(world.now());
        for (int i = 0; i < 30; i++) {
            coordinator.receive(kept, ELSEWHERE, world.now());
            world.run(1_000);
        }
        assertThat(coordinator.statusOf(dead.id())).isEqualTo("dead");
    }
}
