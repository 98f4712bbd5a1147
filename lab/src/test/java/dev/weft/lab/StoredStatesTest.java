package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.decision.ConsoleFiles;
import dev.weft.agent.decision.Origins;
import dev.weft.agent.finding.Health;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.routing.GuestsKey;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.StoredStates;
import dev.weft.chat.ChatDaemon;
import dev.weft.chat.ChatSettings;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.web.WebServer;
import dev.weft.controlplane.Account;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.inquiry.Ban;
import dev.weft.controlplane.ledger.plan.Rehearsal;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.nodeplane.StoredEntries;
import dev.weft.controlplane.planes.MembersFile;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneSwitch;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The folders of all released versions keep their meaning: today's code opens them, and answers what that version
 * itself answered. {@link StoreStateLabTest} made them. Nothing that is compared depends on today's date.
 */
class StoredStatesTest {
    private static final String VERSIONS = "dev.weft.agent.testing.StoredStates#withAnswers";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final int A_CENTURY_OF_DAYS = 36_500;
    private static final String OF_THE_ROUTER = "/v1/access?from=node3&to=192.168.3.20";

    /** By route, the fields that say what was decided. The others describe a running machine, or are wording. */
    private static final Map<String, String> MEANING = Map.ofEntries(
            Map.entry("members", "members id name status meshIp4 meshIp6 wireguardKey admin role forked tags"),
            Map.entry("invites", "invites name issuer expiresAt uses used admin state joined id role tags replaces"),
            Map.entry("rules", "rules id entry text binds"),
            Map.entry("access", "allowed ports"),
            Map.entry("roles", "owners admins id recoverable"),
            Map.entry("routes", "routes range lan masquerade router approvedBy id"),
            Map.entry("guests", "guests name publicKey addresses gateway id tags exit expires"),
            Map.entry("names", "names name addresses hidden givenBy member id"),
            Map.entry("tags", "tags name used holders id"),
            Map.entry("domain", "domain"),
            Map.entry("dns", "domains domain servers address"),
            Map.entry("rendezvous", "on anchors id bootstrap"),
            Map.entry("conversation", "items id kind event text order"),
            Map.entry("rooms", "rooms id name left members"));

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void ledgerKeepsItsMeaning(String version) throws IOException {
        assertLedgerMeansTheSame(version, open(version));
    }

    static List<String> withBackup() throws IOException {
        return StoredStates.having("backup.tar.gz");
    }

    static Stream<String> withAccounts() throws IOException {
        return Stream.concat(
                StoredStates.having("weft/accounts").stream(), StoredStates.having("weft/journal").stream());
    }

    @ParameterizedTest
    @MethodSource("withBackup")
    void backupRestoresTheMachine(String version) throws IOException {
        Path stored = StoredStates.folder(version);
        CommandRun.print(folder, "restore", stored.resolve("backup.tar.gz").toString(), "--no-chat");

        for (String key : List.of("identity", "control", "wireguard", "guests")) {
            assertThat(state().resolve("keys/" + key + ".key"))
                    .hasSameBinaryContentAs(stored.resolve("weft/keys/" + key + ".key"));
        }
        assertLedgerMeansTheSame(version, open());
    }

    @ParameterizedTest
    @MethodSource("withAccounts")
    void stoppedMemberKeepsItsNoticeAndItsPast(String version) throws IOException {
        JsonNode recorded = answers(version).path("stopped");
        NodeId member = NodeId.parse(recorded.path("id").asString());
        List<String> changes = new ArrayList<>();
        for (JsonNode change : recorded.path("history")) {
            changes.add(
                    change.path("time").asString() + " " + change.path("status").asString());
        }

        assertThat(StopNotice.in(open(version).view())).containsEntry(member, StopNotice.Purpose.SHUTDOWN);
        Account account;
        try (PlaneSwitch planes = PlaneSwitch.of(
                NodePlane.open(state(), NodePlaneConfig.of(new InetSocketAddress(0))),
                PlaneChoice.GOSSIP,
                Underlay.SYSTEM,
                Clock.system())) {
            account = Objects.requireNonNull(planes.journal().storedAccounts().get(member));
        }
        assertThat(account.now().reason().word())
                .isEqualTo(recorded.path("reason").asString());
        // An explanation leaves out the state with which the account begins.
        assertThat(account.history().stream().skip(1))
                .map(seen -> seen.since() + " " + seen.status().word())
                .hasSizeGreaterThanOrEqualTo(3)
                .isEqualTo(changes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6", "0.7"})
    void deviceOfAChangeInTheConsoleMovesIntoTheLedger(String version) throws IOException {
        Snapshot snapshot = open(version);
        String[] noted =
                Files.readAllLines(state().resolve("console-changes")).get(1).split(" ", -1);
        NetworkId network = snapshot.view().network();
        try (SqliteFeedStore store =
                SqliteFeedStore.open(state().resolve("ledger.db"), network, LedgerLimits.MAX_ENTRY_BYTES)) {
            Ledger ledger = ledger(network, snapshot.self(), store.load());
            ConsoleFiles files = new ConsoleFiles(name -> Optional.of(state().resolve(name)));

            LedgerCopy after = new Rehearsal(ledger, CRYPTO, 0)
                    .of(files.missingIn(ledger.copy()))
                    .after();

            assertThat(new Origins(after).deviceOf(new EntryRef(after.self(), Long.parseLong(noted[0]))))
                    .contains(noted[2]);
            assertThat(after.entries())
                    .map(EventCodec::decode)
                    .filteredOn(Event.Origin.class::isInstance)
                    .map(origin -> after.nameOf(((Event.Origin) origin).device()))
                    .containsExactly(noted[2]);
        }
    }

    private void assertLedgerMeansTheSame(String version, Snapshot snapshot) throws IOException {
        FakeAgentNode agent = new FakeAgentNode();
        agent.controlPlane.snapshot = snapshot;
        NetworkId network = snapshot.view().network();
        try (SqliteFeedStore store =
                SqliteFeedStore.open(state().resolve("ledger.db"), network, LedgerLimits.MAX_ENTRY_BYTES)) {
            Ledger ledger = ledger(network, snapshot.self(), store.load());
            agent.controlPlane.ledger = ledger.copy();
            if (answers(version).has("ban")) {
                assertThat(Ban.of(ledger, answers(version).path("ban").asString()))
                        .isPresent();
            }
        }
        Health health = new Health();
        Reconciler reconciler = new Reconciler(
                new FakeKernel().machine(),
                Worlds.settings(Worlds.config(1)),
                health,
                Clock.system(),
                Reconciler.DEFAULT_POLL_MILLIS);
        agent.rules = new SignedRulesControl(agent.controlPlane, reconciler, health);
        Path socket = folder.resolve("run/weft.sock");
        JsonNode recorded = answers(version).path("agent");
        Map<String, JsonNode> today = new TreeMap<>();
        try (AgentServer server = AgentServer.start(agent, socket)) {
            assertThat(server).isNotNull();
            for (Map.Entry<String, JsonNode> answer : recorded.properties()) {
                today.put(answer.getKey(), JSON.readTree(new AgentClient(socket).text(answer.getKey())));
            }
        }
        if (today.get(OF_THE_ROUTER) instanceof ObjectNode answer) {
            // Earlier versions answered by the rules, which a router's own packets never meet.
            Snapshot known = agent.controlPlane.snapshot();
            PortSet ports = new Access(known.view(), reconciler.access().rulebook(known))
                    .ports(MemberFinder.in(known.view()).find("node3"), new Party.Range(Ranges.parse("192.168.3.20")));
            answer.put("allowed", ports.hasPorts()).put("ports", AccessDifference.text(ports));
        }
        assertSameMeaning(recorded, today);
    }

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void chatKeepsItsMessagesAndRooms(String version) throws IOException, DaemonException {
        StoredStates.copy(version, "weft-chat", state());
        ChatSettings settings = new ChatSettings(state(), folder.resolve("no-agent"), 1, 1_000, A_CENTURY_OF_DAYS);
        JsonNode recorded = answers(version).path("chat");
        Map<String, JsonNode> today = new TreeMap<>();
        try (ChatDaemon daemon = ChatDaemon.start(settings);
                WebServer web = WebServer.start(daemon, "token", "run", "today", 0)) {
            DaemonClient client = new DaemonClient(new DaemonAddress(web.url(), "token"));
            for (Map.Entry<String, JsonNode> answer : recorded.properties()) {
                today.put(answer.getKey(), client.get(answer.getKey(), Map.of()));
            }
        }
        assertSameMeaning(recorded, today);
    }

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void membersFileNamesTheSameMembers(String version) throws IOException, MalformedException {
        MembersFile file =
                MembersFile.parse(Files.readString(StoredStates.folder(version).resolve("members")), CRYPTO);
        List<String> recorded = new ArrayList<>();
        for (JsonNode member :
                answers(version).path("agent").path("/v1/members").path("members")) {
            recorded.add(
                    member.path("id").asString() + " " + member.path("status").asString());
        }
        assertThat(ledger(file.network(), file.exporter(), file.entries())
                        .view()
                        .members())
                .map(member -> member.id() + " " + member.status().word())
                .containsExactlyInAnyOrderElementsOf(recorded);
    }

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void coordinatorStartsWithItsNetworkAndKey(String version) throws IOException {
        StoredStates.copy(version, "coordinator", state());
        JsonNode recorded = answers(version).path("coordinator");
        // It takes the TCP port beside its random UDP port, which on 127.0.0.1 another test's connection may have.
        InetSocketAddress unused = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.77"), 0);
        try (CoordinatorService service = CoordinatorService.start(
                new CoordinatorSettings(state(), Optional.empty(), unused, HeartbeatTimes.DEFAULT))) {
            assertThat(service.network()).hasToString(recorded.path("network").asString());
            assertThat(service.key()).isEqualTo(recorded.path("coordinatorKey").asString());
        }
    }

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void gatewayKeepsTheKeyThatItsGuestsKnow(String version) throws IOException {
        JsonNode recorded = answers(version).path("gatewayKey");
        assertThat(recorded.isMissingNode()).as("only 0.2 had no guests").isEqualTo(version.equals("0.2"));
        if (!recorded.isMissingNode()) {
            Snapshot snapshot = open(version);
            GuestsKey key = new GuestsKey(state().resolve(IdentityKeys.FOLDER).resolve(IdentityKeys.GUESTS_FILE));
            assertThat(key.install(snapshot)).hasToString(recorded.asString());
        }
    }

    private Path state() {
        return folder.resolve("state");
    }

    private Snapshot open(String version) throws IOException {
        StoredStates.copy(version, "weft", state());
        return open();
    }

    private Snapshot open() {
        try (NodePlane plane = NodePlane.open(state(), NodePlaneConfig.of(LOOPBACK))) {
            return plane.snapshot();
        }
    }

    private static Ledger ledger(NetworkId network, NodeId self, List<Entry> entries) {
        Ledger ledger = new Ledger(network, CRYPTO, self);
        assertThat(StoredEntries.fill(ledger, entries)).isEmpty();
        return ledger;
    }

    private static JsonNode answers(String version) throws IOException {
        return JSON.readTree(
                StoredStates.folder(version).resolve("answers.json").toFile());
    }

    private static void assertSameMeaning(JsonNode recorded, Map<String, JsonNode> today) {
        assertThat(today).isNotEmpty();
        // Stored allow lines leave other machines open, which today's text says in a line.
        for (JsonNode rules : recorded.path("/v1/rules").path("rules")) {
            String text = rules.path("text").asString();
            if (text.lines().anyMatch(line -> line.startsWith("allow ")) && !text.contains("default ")) {
                ((ObjectNode) rules)
                        .put("text", text + (rules.path("entry").asString().isEmpty() ? "" : "default allow\n"));
            }
        }
        // Earlier versions listed a former owner or admin as one that may still invite.
        for (JsonNode member : recorded.path("/v1/members").path("members")) {
            if (member.path("status").asString().matches("revoked|left")) {
                ((ObjectNode) member).put("admin", false);
                if (member.has("role")) {
                    ((ObjectNode) member).put("role", "member");
                }
            }
        }
        List<String> then = new ArrayList<>();
        List<String> now = new ArrayList<>();
        today.forEach((route, answer) -> {
            String listed = Objects.requireNonNull(MEANING.get(route.replaceAll("^/v1/|\\?.*", "")), route);
            Set<String> fields = new TreeSet<>(List.of(listed.split(" ", -1)));
            // A version cannot have meant anything by a field that it did not have.
            fields.removeIf(field -> recorded.path(route).findValue(field) == null);
            if (route.equals("/v1/members") && !recorded.has("/v1/tags")) {
                // Version 0.3 listed only the tags of a member's invite here, which its invites show as well.
                fields.remove("tags");
            }
            assertThat(fields).as(route).isNotEmpty();
            then.add(route + " " + meaning(recorded.path(route), fields));
            now.add(route + " " + meaning(answer, fields));
        });
        for (int i = 0; i < then.size(); i++) {
            assertThat(now.get(i)).isEqualTo(then.get(i));
        }
    }

    /** Those fields at any depth, with every list sorted. */
    private static String meaning(JsonNode json, Set<String> fields) {
        List<String> parts = new ArrayList<>();
        if (json.isArray()) {
            json.forEach(element -> parts.add(meaning(element, fields)));
            return parts.stream().sorted().toList().toString();
        }
        if (json.isObject()) {
            fields.stream()
                    .filter(json::hasNonNull)
                    // The text of an event is the chat's own wording.
                    .filter(field -> !field.equals("text") || !json.has("event"))
                    .forEach(field -> parts.add(field + "=" + meaning(json.path(field), fields)));
            return "\n" + parts;
        }
        // Every invite that is still open expires some day.
        return json.asString().equals("expired") ? "open" : json.asString();
    }
}
