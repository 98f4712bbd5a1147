package dev.weft.chat;

import dev.weft.chat.browser.Browser;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.web.Await;
import dev.weft.chat.web.WebServer;
import dev.weft.program.json.Json;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The page in a real browser, backed by real daemons. */
abstract class PageOfDaemon extends TwoDaemons {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final int BATCH_TEXTS = 100;

    @TempDir
    static Path browserFolder;

    static Browser browser;

    private final Map<ChatDaemon, WebServer> servers = new HashMap<>();

    @BeforeAll
    static void startBrowser() throws Exception {
        browser = Browser.start(browserFolder);
        browser.window(1200, 800, false);
    }

    @AfterAll
    static void endBrowser() {
        browser.close();
    }

    @AfterEach
    void closePage() {
        browser.open("about:blank");
        servers.values().forEach(WebServer::close);
    }

    private WebServer server(TestDaemon of) {
        return servers.computeIfAbsent(of.daemon(), daemon -> WebServer.start(daemon, TOKEN, "run", "test", 0));
    }

    /** Another front end of that daemon. */
    ChatClient at(TestDaemon daemon) {
        return new ChatClient(new DaemonClient(new DaemonAddress(server(daemon).url(), TOKEN)));
    }

    void open(TestDaemon daemon) {
        open(daemon, "group");
    }

    void open(TestDaemon daemon, String with) {
        open(new DaemonAddress(server(daemon).url(), TOKEN), with);
    }

    void open(DaemonAddress daemon, String with) {
        browser.open(
                daemon.url().resolve("/?with=" + with + "#" + daemon.token()).toString());
        Await.until(
                "the page shows a conversation", () -> !browser.text("#title").isEmpty());
        browser.run("window.confirm = () => true");
    }

    /** Writes "PREFIX 1." to "PREFIX COUNT." to everyone. */
    void write(TestDaemon author, String prefix, int count) throws DaemonException {
        for (int first = 1; first <= count; first += BATCH_TEXTS) {
            ObjectNode body = Json.object();
            IntStream.rangeClosed(first, Math.min(count, first + BATCH_TEXTS - 1))
                    .forEach(number -> body.withArray("texts").add(prefix + " " + number + "."));
            at(author).daemon().post("/v1/messages", body);
        }
    }

    /** Returns the file's link. */
    String upload(TestDaemon to, String name, byte[] content) throws DaemonException {
        return at(to).daemon().upload(name, new ByteArrayInputStream(content));
    }

    /** Returns the id of a new room of alpha and beta, once both know it. */
    String room(String name) throws DaemonException {
        ObjectNode body = Json.object().put("name", name);
        body.putArray("members").add("beta");
        String id = at(alpha).daemon().post("/v1/rooms", body).path("id").asString();
        Await.until(
                "beta knows the room",
                () -> at(beta).get("/v1/rooms", Map.of()).toString().contains(id));
        return id;
    }

    void awaitStatus(TestDaemon of, String field, int wanted) {
        Await.until(() -> field + " is " + wanted + ", not " + status(of, field), () -> status(of, field) == wanted);
    }

    int status(TestDaemon of, String field) {
        return at(of).get("/v1/status", Map.of()).path(field).asInt();
    }

    void search(String words) {
        browser.press(Browser.CONTROL, "k");
        browser.type(words);
        browser.awaitText("#found h2", "found");
    }

    /** Whether these words of the conversation are on the screen. */
    boolean isInView(String words) {
        return browser.run("""
                        const log = document.getElementById('log');
                        const { top, bottom } = log.getBoundingClientRect();
                        const nodes = document.createTreeWalker(log, NodeFilter.SHOW_TEXT);
                        while (nodes.nextNode()) {
                          const at = nodes.currentNode.data.indexOf(arguments[0]);
                          if (at < 0) continue;
                          const range = new Range();
                          range.setStart(nodes.currentNode, at);
                          range.setEnd(nodes.currentNode, at + 1);
                          const box = range.getBoundingClientRect();
                          return box.height > 0 && box.top >= top && box.bottom <= bottom;
                        }
                        return false;""", words).asBoolean();
    }
}
