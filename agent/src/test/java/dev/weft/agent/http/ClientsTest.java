package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.controlplane.Endpoint;
import dev.weft.program.client.HttpReply;
import dev.weft.program.http.ProblemJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What ordinary HTTP clients rely on: supervisors that ask with HEAD, old ones, libraries, and browsers. */
@Tag("slow")
@Timeout(60)
class ClientsTest {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final FakeAgentNode agent = new FakeAgentNode();
    private final InetSocketAddress address;
    private final TestHttp socket;

    @AutoClose
    private final AgentServer server;

    ClientsTest(@TempDir Path folder) throws IOException {
        InetAddress loopback = Endpoint.parseAddress("127.0.0.1");
        try (ServerSocket probe = new ServerSocket(0, 1, loopback)) {
            address = new InetSocketAddress(loopback, probe.getLocalPort());
        }
        socket = new TestHttp(folder.resolve("run/weft.sock"));
        server = AgentServer.start(agent, new ListenAddresses(socket.socket(), address, 0));
    }

    private HttpResponse<String> ask(String method, String path, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + address.getPort() + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/readyz", "/healthz", "/metrics", "/v1/members", "/v1/members/nobody", "/openapi.json", "/none"
            })
    void headAnswersAsGetWould(String path) throws IOException, InterruptedException {
        agent.interfaceProblem = "no such device";

        HttpResponse<String> get = ask("GET", path);
        HttpResponse<String> head = ask("HEAD", path);

        assertThat(head.statusCode()).isEqualTo(get.statusCode());
        assertThat(head.headers().firstValue("Content-Type"))
                .isEqualTo(get.headers().firstValue("Content-Type"));
        assertThat(head.body()).isEmpty();
        if (path.equals("/readyz")) {
            assertThat(head.statusCode()).isEqualTo(503);
        }
    }

    @Test
    void headRequestForEventsOpensNoStream() throws IOException, InterruptedException {
        assertThat(ask("HEAD", "/v1/events").statusCode()).isEqualTo(200);
        assertThat(server.eventListeners()).isZero();
    }

    @Test
    void http10RequestWithoutAHostIsServed() throws IOException {
        try (Socket client = new Socket(address.getAddress(), address.getPort())) {
            client.setSoTimeout(10_000);
            client.getOutputStream().write("GET /healthz HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            HttpReply reply = HttpReply.read(client.getInputStream());

            assertThat(reply.status()).isEqualTo(200);
        }
    }

    @Test
    void responsesCarryDateAndVaryHeaders() throws IOException, InterruptedException {
        HttpResponse<String> plain = ask("GET", "/openapi.json");
        HttpResponse<String> small = ask("GET", "/metrics", "Accept-Encoding", "gzip");

        assertThat(plain.headers().firstValue("Date")).isPresent();
        assertThat(small.headers().firstValue("Content-Encoding").isEmpty()
                        || small.headers().allValues("Vary").contains("Accept-Encoding"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"DELETE, /v1/status, 'GET, HEAD'", "GET, /v1/leave, POST", "PATCH, /v1/invites, 'GET, HEAD, POST'"})
    void wrongMethodErrorListsTheAllowedOnes(String method, String path, String allowed) throws IOException {
        byte[] reply = socket.send(method, path, "").body();

        assertThat(new String(reply, StandardCharsets.UTF_8)).contains(path + " takes " + allowed + ", not " + method);
    }

    @Test
    void duplicateJsonKeyIsReported() throws IOException {
        ProblemJson problem = TestHttp.problem(
                socket.send("POST", "/v1/invites", "{\"uses\":1,\"uses\":100}"), 400, "'uses'", "twice");

        assertThat(problem.field()).isEqualTo("uses");
        assertThat(agent.controlPlane.invites).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/events, Origin, http://elsewhere.example, 403",
        "/v1/events, Origin, null, 403",
        "/v1/events, Sec-Fetch-Site, cross-site, 403",
        "/v1/events, Sec-Fetch-Site, same-site, 403",
        "/v1/members, Sec-Fetch-Site, cross-site, 403",
        "/v1/members, Sec-Fetch-Site, none, 200",
        "/v1/members, Sec-Fetch-Site, same-origin, 200",
    })
    void crossSitePageGetsNoDataAndHoldsNoStream(String path, String header, String value, int status)
            throws IOException, InterruptedException {
        assertThat(ask("GET", path, header, value).statusCode()).isEqualTo(status);
        assertThat(server.eventListeners()).isZero();
    }

    @Test
    void followedLinkWorksExceptToTheEventStream() throws IOException, InterruptedException {
        String[] followed = {"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "document"};

        assertThat(ask("GET", "/v1/members", followed).statusCode()).isEqualTo(200);
        assertThat(ask("GET", "/v1/events", followed).statusCode()).isEqualTo(403);
    }
}
