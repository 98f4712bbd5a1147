package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.LostAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a proxy learns about a caller at the local port, and a person from {@code weft whois}. */
@Timeout(60)
class CallerRoutesTest {
    private static final String OK = "HTTP/1.1 200";
    private static final String WRONG = "HTTP/1.1 400";
    private static final String REFUSED = "HTTP/1.1 403";

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "server", SampleLedger.START);
    private final int laptop = mesh.join("laptop", new JoinTerms(List.of("family"), 0));
    private final String ipv4 = Objects.requireNonNull(member(laptop).meshIp4()).getHostAddress();
    private final String ipv6 = member(laptop).meshIp6().getHostAddress();
    private final Path folder;
    private final InetSocketAddress local;

    @AutoClose
    final AgentServer server;

    CallerRoutesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            local = new InetSocketAddress(InetAddress.getLoopbackAddress(), probe.getLocalPort());
        }
        agent.controlPlane.follow(mesh);
        agent.routing.peer = mesh.wireguardKey(laptop);
        server = AgentServer.start(agent, new ListenAddresses(folder.resolve("run/weft.sock"), local, 0));
    }

    private Member member(int node) {
        return mesh.view().member(mesh.id(node)).orElseThrow();
    }

    private String get(String path, String... headers) throws IOException {
        String request = "GET " + path + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
        try (Socket client = new Socket(local.getAddress(), local.getPort())) {
            client.setSoTimeout(10_000);
            client.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String auth(String suffix, String address) throws IOException {
        return get("/v1/auth" + suffix, "Host: localhost", "X-Weft-Address: " + address);
    }

    private void assertRefused(String address, String reason) throws IOException {
        assertThat(auth("", address)).startsWith(REFUSED).doesNotContain("X-Weft-", "laptop", "phone");
        assertThat(CommandRun.in(folder, "whois", address).err()).contains(reason);
    }

    private String addGuest(String name, int key, int gateway, long secondsLeft) {
        Instant expires = Instant.ofEpochSecond(agent.routing.epochSeconds() + secondsLeft);
        Guest guest = new Guest(name, Samples.key(key), 7, mesh.id(gateway), expires, List.of(), false);
        mesh.state(gateway, Gateway.TOPIC, Gateway.KEY, new Gateway(Samples.key(7), 51825, null));
        mesh.add(guest);
        agent.controlPlane.follow(mesh);
        return guest.addresses(mesh.view()).get(0).address().getHostAddress();
    }

    @Test
    void addressIsReadAsUsersPasteIt() throws IOException {
        for (String form : List.of(
                ipv4,
                " " + ipv4 + " ",
                ipv4 + ":49152",
                ipv4 + "/32",
                "::ffff:" + ipv4,
                "[::ffff:" + ipv4 + "]:443",
                ipv6.toUpperCase(Locale.ROOT),
                ipv6 + "/128",
                "[" + ipv6 + "]",
                "[" + ipv6 + "]:443")) {
            assertThat(auth("", form))
                    .as(form)
                    .startsWith(OK)
                    .contains(
                            "X-Weft-Id: " + mesh.id(laptop), "X-Weft-Name: laptop", "X-Weft-Kind: member", "no-store");
            assertThat(CommandRun.in(folder, "whois", form).out()).contains("name  laptop", "tags  family");
        }
    }

    @Test
    void onlyOneAddressFromOneHeaderCounts() throws IOException {
        for (String wrong : List.of("", "laptop", ipv4 + ", " + ipv4, ipv4 + "/24", "0" + ipv4, ipv6 + "%eth0")) {
            assertThat(auth("", wrong)).as(wrong).startsWith(WRONG);
        }
        String header = "X-Weft-Address: " + ipv4;
        assertThat(get("/v1/auth", header, header)).startsWith(WRONG);
        assertThat(get("/v1/auth?address=" + ipv4, "X-Real-IP: " + ipv4)).startsWith(WRONG);
    }

    /** Traefik and Caddy, unless told otherwise, append the address that they see and pass all other headers on. */
    @Test
    void callerCannotOverruleTheAddressThatAProxyAppends() throws IOException {
        String claim = "X-Weft-Address: " + ipv4;
        String stranger = "192.0.2.7";
        assertThat(get("/v1/auth", claim, "X-Forwarded-For: " + stranger)).startsWith(REFUSED);
        assertThat(get("/v1/auth", claim, "X-Forwarded-For: " + ipv4 + ", " + stranger))
                .startsWith(REFUSED);
        assertThat(get("/v1/auth", "X-Forwarded-For: " + ipv4, "X-Forwarded-For: " + stranger))
                .startsWith(REFUSED);
        assertThat(get("/v1/auth", "X-Weft-Address: " + stranger, "X-Forwarded-For: " + ipv4))
                .startsWith(REFUSED);
        assertThat(get("/v1/auth", claim, "X-Forwarded-For: " + ipv4 + ",")).startsWith(WRONG);

        assertThat(get("/v1/auth", "X-Forwarded-For: " + stranger + ", " + ipv4, "Origin: https://photos.example"))
                .startsWith(OK)
                .contains("X-Weft-Name: laptop");
        assertThat(get("/v1/auth", "X-Weft-Address: [" + ipv6 + "]", "X-Forwarded-For: " + ipv6))
                .startsWith(OK);
    }

    @Test
    void callersHeadersAndQueryChangeNothing() throws IOException {
        String[] headers = {
            "X-Weft-Address: " + ipv4,
            "X-Weft-Tags: admin",
            "Origin: https://photos.example",
            "Sec-Fetch-Site: cross-site",
            "Authorization: Bearer other",
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA=="
        };
        String query = "?override=maybe&anyOf=tag:family&odd=%zz";

        assertThat(get("/v1/auth" + query, headers)).startsWith(OK).contains("X-Weft-Tags: family\r");
        assertThat(get("/v1/auth/tag:admin" + query, headers)).startsWith(REFUSED);
    }

    @Test
    void websitesStayOut() throws IOException {
        String header = "X-Weft-Address: " + ipv4;

        assertThat(get("/v1/auth", header, "Host: rebound.example")).startsWith(REFUSED);
        assertThat(get("/v1/members", header, "Origin: https://other.example")).startsWith(REFUSED);
    }

    @Test
    void pathRequiresAnyOfItsTagsAndIds() throws IOException {
        for (String met : List.of("/tag:family", "/tag:admin,tag:Family", "/id:" + mesh.id(laptop))) {
            assertThat(auth(met, ipv4)).as(met).startsWith(OK);
        }
        assertThat(auth("/tag:fam,id:" + mesh.id(1), ipv4)).startsWith(REFUSED);
        for (String wrong :
                List.of("/", "/laptop", "/tag:", "/tag:-", "/tag:family,", "/tag:family;tag:b", "/id:abcdefgh")) {
            assertThat(auth(wrong, ipv4)).as(wrong).startsWith(WRONG);
        }
    }

    @Test
    void onlyOwnersGiveTags() throws IOException {
        mesh.applyRules("tag editors = laptop");
        mesh.signOwnRules(laptop, "tag admin = " + mesh.id(laptop));
        agent.controlPlane.follow(mesh);
        assertThat(auth("", ipv4)).contains("X-Weft-Tags: editors,family\r");

        mesh.applyRules("untag family from laptop");
        agent.controlPlane.follow(mesh);
        assertThat(auth("", ipv4)).contains("X-Weft-Tags: -\r");
    }

    @Test
    void strangersAndThisMachineAreRefused() throws IOException {
        assertRefused("127.0.0.1", "not the mesh address");
        assertRefused(member(1).meshIp6().getHostAddress(), "this machine");
    }

    @Test
    void repliesMustGoToTheHoldersKey() throws IOException {
        agent.routing.peer = Samples.key(3);
        assertRefused(ipv4, "another key");
        agent.routing.peer = null;
        assertRefused(ipv4, "no tunnel");
    }

    @Test
    void formerMemberIsRefusedEvenWhileItHasAPeer() throws IOException {
        agent.controlPlane.snapshot = Samples.snapshot(member(laptop).withStatus(MemberStatus.REVOKED));
        assertRefused(ipv4, "was revoked");
        agent.controlPlane.snapshot = Samples.snapshot(member(laptop).withStatus(MemberStatus.LEFT));
        assertRefused(ipv4, "has left");
    }

    @Test
    void agentOutsideTheNetworkVouchesForNobody() throws IOException {
        for (var standing : List.of(Snapshot.Standing.JOINING, Snapshot.Standing.LEFT, Snapshot.Standing.REVOKED)) {
            agent.controlPlane.snapshot = Plain.snapshot(9, mesh.id(1), standing, mesh.view());
            assertRefused(ipv4, "not a member");
        }
    }

    @Test
    void lostAddressLeavesOnlyIpv6() throws IOException {
        mesh.announce(1, "server", List.of(new Service(Service.MESH, 51821, Map.of(LostAddresses.ATTRIBUTE, ipv4))));
        agent.controlPlane.follow(mesh);

        assertRefused(ipv4, "connect over IPv6");
        assertThat(auth("", ipv6)).startsWith(OK);
    }

    @Test
    void guestCountsThroughItsGatewayUntilItExpires() throws IOException {
        assertThat(auth("", addGuest("phone", 9, laptop, 1))).contains("X-Weft-Name: phone", "X-Weft-Kind: guest");
        assertRefused(addGuest("phone", 9, 1, 1), "another key");
        assertRefused(addGuest("phone", 9, laptop, 0), "has expired");
    }

    @Test
    void addressOfTwoGuestsProvesNeither() throws IOException {
        String address = addGuest("phone", 9, laptop, 1);

        assertThat(addGuest("tablet", 10, laptop, 1)).isEqualTo(address);
        assertRefused(address, "weft guest remove tablet");
    }
}
