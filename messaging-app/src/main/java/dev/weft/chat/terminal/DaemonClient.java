package dev.weft.chat.terminal;

import dev.weft.chat.text.SafeText;
import dev.weft.chat.text.Span;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A client for the daemon's HTTP interface. Every call blocks until the response arrives. */
public final class DaemonClient {
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(15);
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final String AUTHORIZATION = "Authorization";

    private final DaemonAddress address;
    private @Nullable HttpClient streaming;

    public DaemonClient(DaemonAddress address) {
        this.address = address;
    }

    public JsonNode get(String path) throws DaemonException {
        return ask("GET", path, null);
    }

    /** A message and its history. */
    public JsonNode explain(String id) throws DaemonException {
        return get(messagePath(id, "explain"));
    }

    public JsonNode get(String path, Map<String, String> parameters) throws DaemonException {
        String query = parameters.entrySet().stream()
                .map(one -> one.getKey() + "=" + encoded(one.getValue()))
                .collect(Collectors.joining("&"));
        return ask("GET", query.isEmpty() ? path : path + "?" + query, null);
    }

    public JsonNode post(String path, ObjectNode body) throws DaemonException {
        return ask("POST", path, body.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Opens a file for {@link #upload}; a failure names the cause. */
    public static InputStream read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder: send the files in it, or an archive of it");
        }
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + file, e);
        } catch (AccessDeniedException e) {
            throw new IOException("you have no permission to read " + file, e);
        }
    }

    /** Uploads a file to the daemon, which keeps a copy; returns the link to use in a message. */
    public String upload(String name, InputStream content) throws DaemonException {
        try {
            HttpURLConnection connection = open("POST", "/v1/files?name=" + encoded(name));
            connection.setRequestProperty("X-Weft-Chat", "1");
            connection.setRequestProperty("Content-Type", "application/octet-stream");
            connection.setReadTimeout(0); // the daemon's disk may be slow
            connection.setDoOutput(true);
            connection.setChunkedStreamingMode(CHUNK_BYTES);
            try (OutputStream out = connection.getOutputStream()) {
                for (byte[] chunk = chunk(name, content); chunk.length > 0; chunk = chunk(name, content)) {
                    out.write(chunk);
                }
            }
            return answer(connection).path("link").asString();
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    /** Keeps a failure to read the file apart from a failure to reach the daemon. */
    private static byte[] chunk(String name, InputStream content) throws DaemonException {
        try {
            return content.readNBytes(CHUNK_BYTES);
        } catch (IOException e) {
            throw new DaemonException(400, SafeText.line("cannot read " + name + ": " + e.getMessage()));
        }
    }

    /** Downloads a file from the daemon; {@code to} must not exist yet. */
    public void download(String hash, Path to) throws DaemonException, IOException {
        HttpURLConnection connection = open("GET", "/v1/files/" + hash);
        if (connection.getResponseCode() != 200) {
            throw refused(connection.getResponseCode(), connection.getErrorStream());
        }
        try (InputStream in = connection.getInputStream()) {
            Files.copy(in, to);
        }
    }

    private HttpURLConnection open(String method, String pathAndQuery) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) address.url().resolve(pathAndQuery).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(method);
        connection.setConnectTimeout(Math.toIntExact(CONNECT_WITHIN.toMillis()));
        connection.setReadTimeout(Math.toIntExact(ANSWER_WITHIN.toMillis()));
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty(AUTHORIZATION, authorization());
        return connection;
    }

    private static JsonNode answer(HttpURLConnection connection) throws DaemonException, IOException {
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            throw refused(status, connection.getErrorStream());
        }
        try (InputStream answer = connection.getInputStream()) {
            return Json.tree(answer);
        }
    }

    /** Uses {@code HttpURLConnection}, because loading the newer client takes longer than the rest of a command. */
    private JsonNode ask(String method, String pathAndQuery, byte @Nullable [] body) throws DaemonException {
        try {
            HttpURLConnection connection = open(method, pathAndQuery);
            if (body != null) {
                send(connection, body);
            }
            return answer(connection);
        } catch (HttpRetryException e) {
            throw new DaemonException(e.responseCode(), "the daemon does not know this token any more");
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private static void send(HttpURLConnection connection, byte[] body) throws IOException {
        connection.setRequestProperty("X-Weft-Chat", "1");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        // Otherwise the client would silently retry an unanswered request and duplicate the message.
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    /** Opens the event stream after {@code lastEventId}, or from now if that is empty. The wait is interruptible. */
    public InputStream events(String lastEventId) throws DaemonException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address.url().resolve("/v1/events"))
                .header(AUTHORIZATION, authorization())
                .header("Accept", "text/event-stream");
        if (!lastEventId.isEmpty()) {
            request.header("Last-Event-ID", lastEventId);
        }
        try {
            HttpResponse<InputStream> answer = streaming().send(request.GET().build(), BodyHandlers.ofInputStream());
            if (answer.statusCode() / 100 != 2) {
                throw refused(answer.statusCode(), answer.body());
            }
            return answer.body();
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private synchronized HttpClient streaming() {
        if (streaming == null) {
            streaming = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECT_WITHIN)
                    .build();
        }
        return streaming;
    }

    private String authorization() {
        return "Bearer " + address.token();
    }

    /** The request for {@code on}, {@code off} or a {@link Span}; empty for any other text. */
    public static Optional<ObjectNode> quiet(String typed) {
        ObjectNode body = Json.object().put("quiet", !typed.equals("off"));
        return typed.equals("off") || typed.equals("on")
                ? Optional.of(body)
                : Span.parse(typed).map(length -> body.put("minutes", length.toMinutes()));
    }

    public static String messagePath(String id, String operation) {
        return "/v1/messages/" + encoded(id) + "/" + operation;
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static DaemonException refused(int status, @Nullable InputStream body) {
        String why = "answer " + status;
        if (body != null) {
            try (body) {
                JsonNode problem = Json.tree(body);
                why = problem.path("detail").asString(problem.path("title").asString(why));
            } catch (IOException e) {
                why += " that is not valid JSON";
            }
        }
        return new DaemonException(status, SafeText.line(why));
    }

    private static DaemonException unreachable(IOException e) {
        String why = e.getMessage() == null ? "it refuses the connection" : SafeText.line(e.getMessage());
        return new DaemonException(0, why);
    }
}
