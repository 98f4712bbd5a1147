package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.json.PageJson;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.chat.browser.PageSource;
import dev.weft.controlplane.Endpoint;
import dev.weft.program.http.PageFiles;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page's files, and where it is. */
@Timeout(60)
class PageRoutesTest {
    private final InetAddress loopback = Endpoint.parseAddress("127.0.0.1");
    private final FakeAgentNode agent = new FakeAgentNode();
    private final Path folder;
    private final TestHttp socket;

    PageRoutesTest(@TempDir Path folder) {
        this.folder = folder;
        socket = new TestHttp(folder.resolve("run/weft.sock"));
    }

    private InetSocketAddress free() throws IOException {
        try (ServerSocket probe = new ServerSocket(0, 1, loopback)) {
            return new InetSocketAddress(loopback, probe.getLocalPort());
        }
    }

    private static HttpResponse<String> get(URI uri, String etag) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("If-None-Match", etag).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    @Test
    void everyFileIsServedUnderThePolicy() throws Exception {
        try (AgentServer server = AgentServer.start(agent, new ListenAddresses(socket.socket(), free(), 0))) {
            URI page = URI.create(
                    Json.read(socket.get("/v1/page").body(), PageJson.class).url());
            for (String path : Stream.concat(
                            Stream.of("/"), AgentPage.ASSETS.stream().map(name -> "/assets/" + name))
                    .toList()) {
                HttpResponse<String> answer = get(page.resolve(path), "none");
                assertThat(answer.statusCode()).as(path).isEqualTo(200);
                assertThat(answer.headers().firstValue("Content-Security-Policy"))
                        .contains(PageFiles.CONTENT_SECURITY_POLICY);
                assertThat(answer.headers().firstValue("X-Content-Type-Options"))
                        .contains("nosniff");
                assertThat(answer.headers().firstValue("Access-Control-Allow-Origin"))
                        .isEmpty();
                assertThat(PageSource.offences(answer.body())).as(path).isEmpty();
                String etag = answer.headers().firstValue("ETag").orElseThrow();
                assertThat(get(page.resolve(path), etag).statusCode()).isEqualTo(304);
            }
            assertThat(CommandRun.in(folder, "page").out()).startsWith(page + "#");
            assertThat(get(page.resolve("/assets/..%2findex.html"), "none").statusCode())
                    .isNotEqualTo(200);
            assertThat(server).isNotNull();
        }
    }

    @Test
    void manualIsServedAndNothingBesideIt() throws Exception {
        Path manual = Files.createDirectories(folder.resolve("share/part")).resolveSibling("");
        Files.writeString(manual.resolve("index.html"), "first");
        Files.writeString(manual.resolve("part/long.js"), "x".repeat(100_000));
        Files.createSymbolicLink(manual.resolve("out.html"), Files.writeString(folder.resolve("secret"), "secret"));
        try (AgentServer server = AgentServer.start(agent, new ListenAddresses(socket.socket(), free(), 0))) {
            TestHttp.problem(socket.get("/manual/index.html"), 404, "./run manual");
            assertThat(CommandRun.in(folder, "status").out()).doesNotContain("file:");
            System.setProperty(
                    ManualFiles.PROPERTY,
                    Files.createSymbolicLink(folder.resolve("manual"), manual).toString());
            URI page = URI.create(
                    Json.read(socket.get("/v1/page").body(), PageJson.class).url());

            assertThat(get(page.resolve("/manual/"), "none").headers().firstValue("Location"))
                    .contains("/manual/index.html");
            assertThat(get(page.resolve("/manual/index.html"), "none").body()).isEqualTo("first");
            HttpResponse<String> script = get(page.resolve("/manual/part/long.js"), "none");
            assertThat(script.body()).hasSize(100_000);
            assertThat(script.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("text/javascript");
            assertThat(script.headers().firstValue("Content-Security-Policy")).contains(ManualFiles.POLICY);
            for (String name :
                    List.of("part", "none.html", "out.html", "../secret", "..%2fsecret", "%2e%2e/secret", "a%00")) {
                assertThat(socket.get("/manual/" + name).status()).as(name).isIn(400, 404);
            }
            assertThat(CommandRun.in(folder, "status").out()).contains("file://" + manual.toRealPath() + "/index.html");
            assertThat(server).isNotNull();
        } finally {
            System.clearProperty(ManualFiles.PROPERTY);
        }
    }

    @Test
    void allFilesOfThePageAreListed() throws Exception {
        Path assets = Path.of(Objects.requireNonNull(PageRoutes.class.getResource("page/index.html"))
                        .toURI())
                .resolveSibling("assets");
        try (Stream<Path> files = Files.list(assets)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(AgentPage.ASSETS);
        }
    }

    @Test
    void missingBrowserPortIsExplained() throws IOException {
        try (AgentServer server = AgentServer.start(agent, socket.socket())) {
            TestHttp.problem(socket.get("/v1/page"), 409, "httpListen");
            assertThat(server).isNotNull();
        }
        try (ServerSocket other = new ServerSocket(0, 1, loopback)) {
            InetSocketAddress taken = new InetSocketAddress(loopback, other.getLocalPort());
            try (AgentServer server = AgentServer.start(agent, new ListenAddresses(socket.socket(), taken, 0))) {
                TestHttp.problem(socket.get("/v1/page"), 409, "127.0.0.1:" + taken.getPort(), "another program");
                assertThat(server).isNotNull();
            }
        }
    }
}
