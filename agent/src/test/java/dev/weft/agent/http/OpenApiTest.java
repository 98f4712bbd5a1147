package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.dns.ServerTrial;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.event.EventClient;
import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.routing.Inbound;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.LoopbackMesh;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.SamplePaths;
import dev.weft.agent.testing.SampleTerms;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Account;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Fork;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.program.client.HttpReply;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The description of the interface is true: every route is called, and every answer is held against it. */
@Timeout(60)
class OpenApiTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final TestHttp http;

    @AutoClose
    private final AgentServer server;

    private final JsonNode document;
    private final Schema schema;

    OpenApiTest(@TempDir Path folder) throws IOException {
        http = new TestHttp(folder.resolve("run/weft.sock"));
        InetAddress loopback = Endpoint.parseAddress("127.0.0.1");
        InetSocketAddress local;
        try (ServerSocket probe = new ServerSocket(0, 1, loopback)) {
            local = new InetSocketAddress(loopback, probe.getLocalPort());
        }
        agent.stateFolder = folder;
        server = AgentServer.start(agent, new ListenAddresses(http.socket(), local, 0));
        document = Json.tree(http.get("/openapi.json").body());
        schema = new Schema(document);
    }

    @BeforeEach
    void showSomething() {
        // A ledger and what is shown of it, so that there is something to explain.
        agent.controlPlane.snapshot = SampleLedger.snapshot(agent.controlPlane.ledger);
        agent.controlPlane.forks = agent.controlPlane.snapshot.view().members().stream()
                .map(member -> new Fork(member.id(), 12, List.of(Instant.EPOCH, Instant.EPOCH)))
                .toList();
        agent.controlPlane.afterRevoke = plane -> plane.ledger = SampleLedger.revoked();
        agent.plan = new PlanJson(
                List.of(
                        new PlanJson.StepJson("add-peer", "add peer K (node2)", "K", "node2"),
                        new PlanJson.StepJson("add-address", "add address A", null, null)),
                List.of("node3: its key is empty"));
    }

    @Test
    void everyRouteIsDescribedAndNothingElse() {
        Set<String> described = new TreeSet<>();
        document.get("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .propertyNames()
                        .forEach(method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));

        assertThat(described).isEqualTo(new TreeSet<>(server.routes()));
    }

    /** A generated client names its methods after them. */
    @Test
    void everyOperationHasItsOwnId() {
        assertThat(document.get("paths").findParents("responses"))
                .map(operation -> operation.path("operationId").asString())
                .hasSameSizeAs(server.routes())
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[a-z][A-Za-z]+"));
    }

    /** A generated client throws on a later agent's answer unless the description allows what is new in it. */
    @Test
    void answersMayGainFieldsAndValues() {
        document.get("paths").findValues("responses").forEach(this::assertOpen);
    }

    private void assertOpen(JsonNode described) {
        assertThat(described.has("enum"))
                .as("an answer needs x-extensible-enum: %s", described)
                .isFalse();
        if (described.has("properties")) {
            assertThat(described.path("additionalProperties").asBoolean())
                    .as("an answer needs additionalProperties: %s", described)
                    .isTrue();
        }
        if (described.has("$ref")) {
            assertOpen(document.at(described.get("$ref").asString().substring(1)));
        }
        described.forEach(this::assertOpen);
    }

    @Test
    void everyAnswerIsAsDescribed() throws Exception {
        showEverything();
        agent.controlPlane.snapshot = SampleFacts.withName(agent.controlPlane.snapshot, "nas", "192.168.1.20");
        agent.controlPlane.snapshot = SampleFacts.withExitAndGuest(agent.controlPlane.snapshot, "node2");
        agent.controlPlane.snapshot = SampleTerms.onTheOthers(agent.controlPlane.snapshot);
        Set<String> called = new TreeSet<>();
        call(calls(), called);
        MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
        var _ = mesh.join("node2") + mesh.join("node3");
        Instant split = mesh.cutOffThirdAndHeal();
        String partition = "/v1/ledger?at=" + split;
        agent.controlPlane.ledger = mesh.copy();
        check("GET", "/v1/ledger", partition, http.get(partition));
        agent.planes.journal = mesh.journalOfSplit(split);
        check("GET", "/v1/ledger", partition, http.get(partition));
        agent.planes.journal = List.of();
        agent.controlPlane.ledger = SampleLedger.pruned();
        String past = "/v1/ledger?at=2026-01-02T03:04:11Z";
        check("GET", "/v1/ledger", past, http.get(past));
        String explain = "/v1/members/{idOrName}/explain";
        check("GET", explain, "node2", http.get(explain.replace("{idOrName}", "node2")));
        checkAnAccount(explain);
        checkAReplacedMember();
        checkAMemberThatIsOutOfReach();
        mesh.state(1, Gateway.TOPIC, Gateway.KEY, new Gateway(Samples.key(7), 51825, Samples.EVERY_GUEST));
        mesh.invite(Role.MEMBER, JoinTerms.replacing(mesh.id(3), List.of("ci")));
        mesh.invite(Role.MEMBER, new JoinTerms(List.of(), 600));
        mesh.applyRules("deny node3 to node2");
        mesh.run(FeatureLevel.CURRENT, 1, 2, 3);
        agent.controlPlane.afterRevoke = plane -> {};
        agent.controlPlane.follow(mesh);
        check("GET", "/v1/rules/log", "a version", http.get("/v1/rules/log"));
        check("GET", "/v1/ledger", "a fact", http.get("/v1/ledger?kind=stated"));
        check("GET", "/v1/ledger", "the newest", http.get("/v1/ledger?newest=true&limit=1"));
        agent.routing.peer = mesh.wireguardKey(2);
        String whois = "/v1/whois?address="
                + mesh.view().ipv6Range().addressOf(mesh.id(2)).getHostAddress();
        check("GET", "/v1/whois", whois, http.get(whois));
        checkSession(mesh);
        agent.trials =
                List.of(new ServerTrial(InetAddress.getLoopbackAddress(), ServerTrial.Outcome.ANSWERS, "", true));
        call(decisions(), called);
        called.addAll(List.of(
                "POST /v1/console/links",
                "POST /v1/console/session",
                "GET /v1/console/sessions",
                "DELETE /v1/console/sessions/{id}",
                "GET /v1/events"));
        checkEvents();
        checkRivalRules();

        assertThat(called).as("every route is called").isEqualTo(new TreeSet<>(server.routes()));
        assertThat(schema.seen).as("everything described occurs").containsAll(describedInAnswers());
    }

    private void checkRivalRules() throws IOException {
        MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
        mesh.setRole(mesh.id(mesh.join("node2")), Role.OWNER);
        List.of(mesh.signApart(1, "# one", 0), mesh.signApart(2, "# another", 0))
                .forEach(Runnable::run);
        agent.controlPlane.follow(mesh);
        check("GET", "/v1/enforcement", "rival rules", http.get("/v1/enforcement"));
    }

    private void checkAReplacedMember() throws IOException {
        Snapshot now = agent.controlPlane.snapshot;
        View view = now.view();
        agent.controlPlane.snapshot = Plain.snapshot(
                now.version(),
                now.self(),
                now.standing(),
                new View(
                        view.network(),
                        view.networkName(),
                        view.ipv4Range(),
                        view.ipv6Range(),
                        view.members(),
                        view.rules(),
                        view.owners(),
                        view.facts(),
                        Map.of(view.members().get(0).id(), view.members().get(1).id())));
        check("GET", "/v1/members", "a replaced member", http.get("/v1/members"));
        agent.controlPlane.snapshot = now;
    }

    private void checkSession(MadeUpMesh mesh) throws IOException {
        agent.controlPlane.snapshot = LoopbackMesh.of(mesh, Reach.NONE);
        HttpReply link = http.send("POST", "/v1/console/links", "{\"device\":\"node2\"}");
        check("POST", "/v1/console/links", "a link", link);
        String token = Json.tree(link.body()).get("url").asString().replaceFirst(".*#", "");
        check(
                "POST",
                "/v1/console/session",
                "a session",
                http.send(
                        "POST /v1/console/session HTTP/1.1\r\nHost: weft\r\nConnection: close\r\nAuthorization: Bearer "
                                + token + "\r\n\r\n"));
        HttpReply listing = http.get("/v1/console/sessions");
        check("GET", "/v1/console/sessions", "a session", listing);
        String path = "/v1/console/sessions/"
                + Json.tree(listing.body()).at("/sessions/0/id").asString();
        check("DELETE", "/v1/console/sessions/{id}", path, http.send("DELETE", path, ""));
        mesh.sign(new TrustChange.FromDevice(mesh.id(2), "node2", mesh.copy().entries()));
        agent.controlPlane.follow(mesh);
    }

    private void call(List<String[]> calls, Set<String> called) throws IOException {
        for (String[] call : calls) {
            called.add(call[0] + " " + call[1]);
            check(call[0], call[1], call[2], http.send(call[0], call[2], call[3]));
        }
    }

    /** Like {@link #calls}, for those that need a ledger which follows them. */
    private static List<String[]> decisions() {
        String device = "{\"name\":\"anna\",\"endpoint\":\"gate.test\",\"publicKey\":\"%s\"}";
        String share =
                "{\"with\":\"bob\",\"target\":\"node2:8096\",\"expiresSeconds\":60,\"endpoint\":\"gate.test\",\"publicKey\":\"%s\"}"
                        .formatted(Samples.key(10));
        return Stream.of(
                        "POST|/v1/guests|/v1/guests|" + device.formatted(Samples.key(8)),
                        "POST|/v1/guests/{name}/renew|/v1/guests/anna/renew|" + device.formatted(Samples.key(9)),
                        "POST|/v1/guests/{name}/renew|/v1/guests/anna/renew|{}",
                        "POST|/v1/guests/{name}|/v1/guests/anna|{\"expiresSeconds\":60}",
                        "POST|/v1/guests/{name}|/v1/guests/nobody|{}",
                        "PUT|/v1/members/{idOrName}/tags|/v1/members/node2/tags|{\"tags\":[\"web\"]}",
                        "PUT|/v1/members/{idOrName}/tags|/v1/members/node2/tags|{}",
                        "POST|/v1/previews/shares|/v1/previews/shares|" + share,
                        "POST|/v1/shares|/v1/shares|" + share,
                        "GET|/v1/guests|/v1/guests|",
                        "DELETE|/v1/previews/shares/{name}|/v1/previews/shares/bob|",
                        "DELETE|/v1/shares/{name}|/v1/shares/bob|",
                        "DELETE|/v1/shares/{name}|/v1/shares/nobody|",
                        "POST|/v1/alerts|/v1/alerts|{\"url\":\"https://ntfy.test/mesh\"}",
                        "POST|/v1/alerts|/v1/alerts|{}",
                        "GET|/v1/alerts|/v1/alerts|",
                        "POST|/v1/alerts/test|/v1/alerts/test|{}",
                        "DELETE|/v1/alerts/{number}|/v1/alerts/1|",
                        "GET|/v1/tags|/v1/tags|",
                        "GET|/v1/risks|/v1/risks|",
                        "POST|/v1/previews/members/{idOrName}/accept-fork|/v1/previews/members/node2/accept-fork|{}",
                        "POST|/v1/members/{idOrName}/accept-fork|/v1/members/node2/accept-fork|{}",
                        "POST|/v1/names|/v1/names|{\"name\":\"photos\",\"to\":\"node2\"}",
                        "POST|/v1/previews/domain|/v1/previews/domain|{\"domain\":\"home.example.org\"}",
                        "POST|/v1/domain|/v1/domain|{\"domain\":\"home.example.org\"}",
                        "GET|/v1/domain|/v1/domain|",
                        "DELETE|/v1/previews/domain|/v1/previews/domain|",
                        "DELETE|/v1/domain|/v1/domain|",
                        "POST|/v1/previews/dns|/v1/previews/dns|{\"domain\":\".\",\"servers\":[\"node2\",\"192.168.1.1\"]}",
                        "POST|/v1/dns|/v1/dns|{\"domain\":\".\",\"servers\":[\"node2\",\"192.168.1.1\"]}",
                        "GET|/v1/dns|/v1/dns|",
                        "POST|/v1/dns/trial|/v1/dns/trial|{\"domain\":\".\"}",
                        "DELETE|/v1/previews/dns|/v1/previews/dns?domain=.|",
                        "DELETE|/v1/dns|/v1/dns?domain=.|",
                        "GET|/v1/members/{idOrName}/explain|/v1/members/node1/explain|",
                        "GET|/v1/invites|/v1/invites|",
                        "GET|/v1/enforcement/all|/v1/enforcement/all|",
                        "POST|/v1/previews/invites|/v1/previews/invites|{}",
                        "DELETE|/v1/previews/invites/{name}|/v1/previews/invites/nothing|",
                        "POST|/v1/previews/revocations|/v1/previews/revocations|{\"node\":\"node2\"}",
                        "POST|/v1/previews/take-backs|/v1/previews/take-backs|{\"device\":\"node2\"}",
                        "POST|/v1/take-backs|/v1/take-backs|{\"device\":\"node2\",\"since\":\"2027-01-15T08:00:00Z\"}",
                        "POST|/v1/previews/leave|/v1/previews/leave|",
                        "POST|/v1/previews/roles|/v1/previews/roles|{}",
                        "POST|/v1/previews/recovery|/v1/previews/recovery|{}",
                        "POST|/v1/previews/recovery/key|/v1/previews/recovery/key|{}",
                        "PUT|/v1/previews/members/{idOrName}/tags|/v1/previews/members/node2/tags|{\"tags\":[]}",
                        "POST|/v1/previews/rules|/v1/previews/rules|{\"text\":\"allow all to all\"}",
                        "POST|/v1/previews/removals|/v1/previews/removals|{\"names\":[\"tag:web\"]}",
                        "POST|/v1/removals|/v1/removals|{}",
                        "POST|/v1/removals|/v1/removals|{\"names\":[\"node3\",\"anna\"]}",
                        "POST|/v1/leave|/v1/leave?confirm=true|{}")
                .map(line -> line.split("\\|", -1))
                .toList();
    }

    /** What is there only behind a NAT, or when something is wrong. */
    private void showEverything() {
        NamedNodeJson relay = new NamedNodeJson(Samples.node(3).toString(), "node3");
        agent.tunnels = Map.of(
                Samples.key(2),
                SamplePaths.relayed(Samples.key(3)),
                Samples.key(3),
                SamplePaths.direct(TunnelState.Status.UP));
        agent.findings = List.of(
                new Finding(Code.TUNNEL_SILENT, Samples.node(3), relay.name(), "its tunnel is dead"),
                Code.EXIT_IN_USE.found("all leaves at node2"));
        Snapshot before = agent.controlPlane.snapshot;
        Reach reach =
                Plain.reach(List.of(Endpoint.parse("192.0.2.1:41820")), List.of(), new TreeMap<>(), new TreeSet<>());
        agent.controlPlane.snapshot =
                new Snapshot(before.version(), before.self(), before.standing(), before.view(), reach, Map.of());
    }

    /** Method, template, path, body. The agent is a fake, so calls that stop it have no effect. */
    private static List<String[]> calls() {
        return Stream.of(
                        "GET|/v1/status|/v1/status|",
                        "GET|/v1/members|/v1/members|",
                        "GET|/v1/text/status|/v1/text/status?json=true|",
                        "GET|/v1/text/members|/v1/text/members?width=80&colour=true|",
                        "GET|/v1/text/members|/v1/text/members?width=-1|",
                        "GET|/v1/members/{idOrName}|/v1/members/node2|",
                        "GET|/v1/tunnels|/v1/tunnels|",
                        "GET|/v1/members/{idOrName}|/v1/members/nobody|",
                        "GET|/v1/members/{idOrName}/explain|/v1/members/node2/explain|",
                        "GET|/v1/members/{idOrName}/explain|/v1/members/%ff/explain|",
                        "GET|/v1/activity|/v1/activity|",
                        "GET|/v1/activity|/v1/activity?before=x|",
                        "GET|/v1/ledger|/v1/ledger?limit=2|",
                        "GET|/v1/ledger|/v1/ledger?at=2026-01-02T03:04:09Z|",
                        "GET|/v1/ledger|/v1/ledger?limit=none|",
                        "GET|/|/|",
                        "GET|/assets/{name}|/assets/app.js|",
                        "GET|/assets/{name}|/assets/other.js|",
                        "GET|/manual|/manual|",
                        "GET|/manual/{file}|/manual/index.html|",
                        "GET|/v1/page|/v1/page|",
                        "POST|/v1/console/qr|/v1/console/qr|{\"text\":\"a\"}",
                        "POST|/v1/console/keys|/v1/console/keys|",
                        "DELETE|/v1/console|/v1/console|",
                        "GET|/v1/plan|/v1/plan|",
                        "GET|/v1/settings|/v1/settings|",
                        "POST|/v1/restart|/v1/restart|{}",
                        "GET|/v1/plane|/v1/plane|",
                        "POST|/v1/plane/check|/v1/plane/check|{\"plane\":\"static\"}",
                        "POST|/v1/plane/check|/v1/plane/check|{\"plane\":\"coordinator\"}",
                        "POST|/v1/plane|/v1/plane|{\"plane\":\"static\"}",
                        "POST|/v1/plane|/v1/plane|{}",
                        "GET|/v1/plane|/v1/plane|",
                        "GET|/v1/export|/v1/export|",
                        "GET|/v1/rules|/v1/rules|",
                        "GET|/v1/enforcement|/v1/enforcement|",
                        "POST|/v1/rules/check|/v1/rules/check|{\"text\":\"allow all to all\"}",
                        "POST|/v1/rules/check|/v1/rules/check|{\"text\":\"no\"}",
                        "POST|/v1/rules|/v1/rules|{\"text\":\"allow all to all\",\"trialSeconds\":300}",
                        "POST|/v1/rules|/v1/rules|{}",
                        "POST|/v1/rules/keep|/v1/rules/keep|",
                        "GET|/v1/rules/draft|/v1/rules/draft|",
                        "GET|/v1/rules/draft|/v1/rules/draft?restore=previous|",
                        "GET|/v1/rules/log|/v1/rules/log|",
                        "GET|/v1/rules/diff|/v1/rules/diff|",
                        "POST|/v1/rules/merge|/v1/rules/merge|{\"text\":\"allow all to all\",\"base\":\"none\"}",
                        "GET|/v1/access|/v1/access?from=node1&to=node2&port=22|",
                        "GET|/v1/access|/v1/access?from=node1|",
                        "POST|/v1/rules/check|/v1/rules/check?faults=true|{\"text\":\"no\"}",
                        "GET|/v1/lookup/{name}|/v1/lookup/phone|",
                        "GET|/v1/devices/{name}|/v1/devices/phone|",
                        "GET|/v1/devices/{name}|/v1/devices/node2|",
                        "GET|/v1/devices/{name}|/v1/devices/nobody?removed=true|",
                        "GET|/v1/whois|/v1/whois|",
                        "GET|/v1/auth|/v1/auth|",
                        "GET|/v1/auth/{anyOf}|/v1/auth/tag:web|",
                        "GET|/v1/lookup/{name}|/v1/lookup/nas|",
                        "GET|/v1/lookup/{name}|/v1/lookup/node2|",
                        "PUT|/v1/services/{name}|/v1/services/chat|{\"port\":1,\"attributes\":{\"a\":\"b\"}}",
                        "PUT|/v1/services/{name}|/v1/services/chat|{\"port\":0}",
                        "PUT|/v1/services/{name}|/v1/services/chat|{",
                        "DELETE|/v1/services/{name}|/v1/services/chat|",
                        "DELETE|/v1/services/{name}|/v1/services/chat|",
                        "POST|/v1/invites|/v1/invites|{}",
                        "POST|/v1/invites|/v1/invites|{\"uses\":-1}",
                        "GET|/v1/invites|/v1/invites|",
                        "DELETE|/v1/invites/{name}|/v1/invites/" + FakeControlPlane.INVITE_NAME + "|",
                        "DELETE|/v1/invites/{name}|/v1/invites/nothing|",
                        "POST|/v1/previews/revocations|/v1/previews/revocations|{}",
                        "POST|/v1/previews/revocations|/v1/previews/revocations|{\"node\":\"node2\"}",
                        "GET|/v1/routes|/v1/routes|",
                        "POST|/v1/previews/routes|/v1/previews/routes|{\"range\":\"192.168.1.0/24\"}",
                        "POST|/v1/previews/routes/approve|/v1/previews/routes/approve|{\"node\":\"node2\",\"range\":\"exit\"}",
                        "POST|/v1/previews/routes/remove|/v1/previews/routes/remove|{\"node\":\"node2\",\"range\":\"exit\"}",
                        "POST|/v1/previews/guests|/v1/previews/guests|{}",
                        "POST|/v1/previews/guests/{name}|/v1/previews/guests/phone|{\"expiresSeconds\":60}",
                        "DELETE|/v1/previews/guests/{name}|/v1/previews/guests/phone|",
                        "POST|/v1/previews/guests/{name}/renew|/v1/previews/guests/phone/renew|{}",
                        "POST|/v1/previews/names|/v1/previews/names|{}",
                        "DELETE|/v1/previews/names/{name}|/v1/previews/names/nas|",
                        "POST|/v1/previews/rules|/v1/previews/rules|{}",
                        "POST|/v1/previews/rules/keep|/v1/previews/rules/keep|",
                        "POST|/v1/routes|/v1/routes|{\"range\":\"192.168.1.0/24\",\"as\":\"10.201.1.0/24\"}",
                        "POST|/v1/routes|/v1/routes|{\"range\":\"192.168.1.1/24\"}",
                        "POST|/v1/routes/approve|/v1/routes/approve|{\"node\":\"node2\",\"range\":\"exit\"}",
                        "POST|/v1/routes/remove|/v1/routes/remove|{\"node\":\"node2\",\"range\":\"exit\"}",
                        "POST|/v1/routes/remove|/v1/routes/remove|{}",
                        "POST|/v1/exit|/v1/exit|{\"node\":\"node2\"}",
                        "POST|/v1/exit|/v1/exit|{}",
                        "POST|/v1/routes/decline|/v1/routes/decline|{\"range\":\"10.86.0.53\"}",
                        "POST|/v1/routes/prefer|/v1/routes/prefer|{\"range\":\"192.168.1.20\"}",
                        "POST|/v1/routes/reset|/v1/routes/reset|{}",
                        "GET|/v1/gateways|/v1/gateways|",
                        "GET|/v1/guests|/v1/guests|",
                        "POST|/v1/guests|/v1/guests|{}",
                        "DELETE|/v1/guests/{name}|/v1/guests/phone|",
                        "DELETE|/v1/guests/{name}|/v1/guests/nobody|",
                        "POST|/v1/previews/rendezvous|/v1/previews/rendezvous|{\"bootstrap\":[\"dht.test:6881\"]}",
                        "POST|/v1/rendezvous|/v1/rendezvous|{\"bootstrap\":[\"dht.test:6881\"]}",
                        "GET|/v1/rendezvous|/v1/rendezvous|",
                        "DELETE|/v1/previews/rendezvous|/v1/previews/rendezvous|",
                        "DELETE|/v1/rendezvous|/v1/rendezvous|",
                        "GET|/v1/names|/v1/names|",
                        "POST|/v1/names|/v1/names|{\"name\":\"nas\",\"addresses\":[\"192.168.1.20\"]}",
                        "POST|/v1/names|/v1/names|{}",
                        "DELETE|/v1/names/{name}|/v1/names/nas|",
                        "DELETE|/v1/names/{name}|/v1/names/nothing|",
                        "GET|/v1/roles|/v1/roles|",
                        "POST|/v1/roles|/v1/roles|{\"node\":\"node2\",\"role\":\"owner\"}",
                        "POST|/v1/roles|/v1/roles|{\"node\":\"node2\",\"role\":\"owner\",\"force\":true}",
                        "POST|/v1/recovery/key|/v1/recovery/key|{\"key\":\"" + Samples.key(2) + "\"}",
                        "POST|/v1/recovery|/v1/recovery|{}",
                        "POST|/v1/recovery|/v1/recovery|{\"force\":true,\"phrase\":\""
                                + RecoveryPhrase.random(new Random(1)).reveal() + "\"}",
                        "POST|/v1/revocations|/v1/revocations|{}",
                        "POST|/v1/revocations|/v1/revocations|{\"node\":\"node2\"}",
                        "POST|/v1/locate|/v1/locate|{\"node\":\"node2\"}",
                        "POST|/v1/locate|/v1/locate|{\"node\":\"node2\",\"endpoint\":\"192.0.2.2\"}",
                        "GET|/healthz|/healthz|",
                        "GET|/readyz|/readyz|",
                        "GET|/metrics|/metrics|",
                        "GET|/v1/sd/prometheus|/v1/sd/prometheus?port=9100|",
                        "GET|/v1/sd/prometheus|/v1/sd/prometheus?port=0|",
                        "GET|/openapi.json|/openapi.json|",
                        "POST|/v1/rotate-key|/v1/rotate-key|{\"key\":1}",
                        "POST|/v1/rotate-key|/v1/rotate-key|",
                        "POST|/v1/down|/v1/down|{\"now\":true}",
                        "POST|/v1/down|/v1/down|",
                        "POST|/v1/leave|/v1/leave|{}")
                .map(line -> line.split("\\|", -1))
                .toList();
    }

    private void check(String method, String template, String path, HttpReply reply) throws IOException {
        JsonNode responses = document.get("paths")
                .get(template)
                .get(method.toLowerCase(Locale.ROOT))
                .get("responses");
        JsonNode response = responses.path(String.valueOf(reply.status()));
        JsonNode content = (response.isMissingNode() ? responses.get("default") : response).path("content");
        boolean isText =
                content.properties().stream().anyMatch(type -> type.getKey().startsWith("text/"));
        if (content.isMissingNode() || isText) {
            assertThat(reply.status()).isIn(200, 204, 302);
            return;
        }
        assertThat(content.properties()).hasSize(1);
        JsonNode described = content.iterator().next().get("schema");
        assertThat(schema.errors(described, Json.tree(reply.body())))
                .as("%s %s: %s", method, path, TestHttp.text(reply))
                .isEmpty();
    }

    private void checkEvents() throws Exception {
        try (EventClient client = EventClient.open(http.socket(), "")) {
            checkEvent(client.next());
            for (MembershipEvent.Kind kind : MembershipEvent.Kind.values()) {
                Snapshot before = agent.controlPlane.snapshot;
                Snapshot after = Plain.snapshot(before.version() + 1, before.self(), before.standing(), before.view());
                agent.controlPlane.change(
                        after, List.of(Plain.event(kind, Samples.member(2, "node2", MemberStatus.ALIVE))));
                checkEvent(client.next());
            }
        }
    }

    private void checkAMemberThatIsOutOfReach() throws IOException {
        Snapshot before = agent.controlPlane.snapshot;
        Service open = new Service(Service.MESH, 1, Map.of(Inbound.ATTRIBUTE, Inbound.PUBLIC.word()));
        agent.controlPlane.snapshot = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.with(Samples.member(2, "node2", MemberStatus.DEAD), open),
                Samples.member(3, "node3", MemberStatus.DEAD));
        var tunnels = agent.tunnels;
        agent.tunnels = Map.of(
                Samples.key(2),
                SamplePaths.direct(TunnelState.Status.DOWN),
                Samples.key(3),
                SamplePaths.direct(TunnelState.Status.DOWN));
        check("GET", "/v1/members", "out of reach", http.get("/v1/members"));
        agent.tunnels = tunnels;
        agent.controlPlane.snapshot = before;
    }

    private void checkAnAccount(String explain) throws IOException {
        Snapshot plain = agent.controlPlane.snapshot;
        Member member = Views.find(plain, "node2");
        Observation alive = Observation.of(member.withStatus(MemberStatus.ALIVE));
        Observation dead = Observation.of(member.withStatus(MemberStatus.DEAD)).because(Observation.Reason.COORDINATOR);
        Account account = new Account(member.incarnation(), dead, List.of(alive, dead), true, false);
        agent.controlPlane.snapshot = new Snapshot(
                plain.version(),
                plain.self(),
                plain.standing(),
                plain.view(),
                plain.reach(),
                Map.of(member.id(), account));
        agent.planes.journal = Collections.nCopies(
                2,
                new JournalLine(
                        7,
                        dead.since(),
                        member.id(),
                        "node2",
                        "became unreachable",
                        List.of(EntryTopic.AVAILABILITY),
                        false,
                        List.of(),
                        member.cause(),
                        dead.since(),
                        new JournalLine.Seen(2, dead, true),
                        ""));
        check("GET", "/v1/activity", "a line", http.get("/v1/activity?limit=1"));
        check("GET", explain, "an account", http.get(explain.replace("{idOrName}", "node2")));
        check("GET", "/v1/ledger", "a report", http.get("/v1/ledger"));
        EventJson event = EventJson.of(
                        List.of(new MembershipEvent(
                                MembershipEvent.Kind.DEAD, member, Account.of(member, alive), new TreeMap<>())),
                        agent.controlPlane.snapshot)
                .get(0);
        assertThat(schema.errors(
                        Json.tree("{\"$ref\":\"#/components/schemas/MemberEvent\"}"), Json.tree(Json.text(event))))
                .isEmpty();
        agent.controlPlane.snapshot = plain;
    }

    private void checkEvent(EventClient.Event event) throws IOException {
        String name = event.name().equals("reset") ? "Reset" : "MemberEvent";
        JsonNode described = document.at("/components/schemas").get(name);
        JsonNode wrapped =
                Json.tree(("{\"$ref\":\"#/components/schemas/" + name + "\"}").getBytes(StandardCharsets.UTF_8));
        assertThat(described).isNotNull();
        assertThat(schema.errors(wrapped, Json.tree(event.data().getBytes(StandardCharsets.UTF_8))))
                .isEmpty();
    }

    private Set<String> describedInAnswers() throws IOException {
        Set<String> all = new TreeSet<>();
        List<String> requests = List.of(
                "ServiceRequest",
                "LocateRequest",
                "InviteRequest",
                "RevocationRequest",
                "RemovalRequest",
                "TakeBackRequest",
                "PlaneRequest",
                "RulesRequest",
                "NameRequest",
                "DomainRequest",
                "DnsRequest",
                "DnsTrialRequest",
                "RendezvousRequest",
                "RouteChoiceRequest",
                "RouteRequest",
                "GuestRequest",
                "GuestChange",
                "ShareRequest",
                "AlertRequest",
                "RoleRequest",
                "TagsRequest",
                "ConsoleLinkRequest",
                "QrCodeRequest",
                "RecoveryRequest",
                "RecoveryKeyRequest");
        List<String> names = new ArrayList<>();
        document.at("/components/schemas").propertyNames().forEach(names::add);
        names.removeAll(requests);
        for (String name : names) {
            all.addAll(schema.described(
                    Json.tree(("{\"$ref\":\"#/components/schemas/" + name + "\"}").getBytes(StandardCharsets.UTF_8))));
        }
        // Only where what is shown and what the ledger says differ: another test has that.
        all.remove("Explanation.note");
        return all;
    }

    @Test
    void responseThatViolatesTheSchemaIsDetected() throws IOException {
        JsonNode described = Json.tree("{\"$ref\":\"#/components/schemas/Tunnel\"}".getBytes(StandardCharsets.UTF_8));
        for (String wrong : List.of(
                "{}",
                "[]",
                "{\"state\":\"sideways\",\"relay\":null,\"lastHandshake\":null,\"roundTripMillis\":null,\"receivedBytes\":0,\"sentBytes\":0}",
                "{\"state\":\"up\",\"relay\":null,\"lastHandshake\":\"yesterday\",\"roundTripMillis\":null,\"receivedBytes\":0,\"sentBytes\":0}",
                "{\"state\":\"up\",\"relay\":null,\"lastHandshake\":null,\"roundTripMillis\":0,\"receivedBytes\":1,\"sentBytes\":0}",
                "{\"state\":\"up\",\"relay\":null,\"lastHandshake\":null,\"roundTripMillis\":null,\"receivedBytes\":-1,\"sentBytes\":0}",
                "{\"state\":\"up\",\"relay\":null,\"lastHandshake\":null,\"roundTripMillis\":null,\"receivedBytes\":\"1\",\"sentBytes\":0}",
                "{\"state\":\"up\",\"relay\":null,\"lastHandshake\":null,\"roundTripMillis\":null,\"receivedBytes\":1,\"sentBytes\":0,\"more\":1}")) {
            assertThat(schema.errors(described, Json.tree(wrong.getBytes(StandardCharsets.UTF_8))))
                    .as(wrong)
                    .isNotEmpty();
        }
    }
}
