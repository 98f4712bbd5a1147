package dev.weft.bench.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** HTTP client for this node's chat daemon. Rereads the address each time, because the daemon may have restarted. */
final class Daemon {
    private static final int LIMIT_MILLIS = 30_000;

    private final Path file;

    Daemon(Path stateFolder) {
        this.file = stateFolder.resolve("daemon.json");
    }

    Poster poster() throws IOException {
        String address = Files.readString(file);
        return new Poster(URI.create(field(address, "url")), field(address, "token"), LIMIT_MILLIS);
    }

    String get(String path) throws IOException {
        return answer(open(path));
    }

    /** Opens the event stream, which includes every event after this call returns. */
    InputStream events() throws IOException {
        HttpURLConnection connection = open("/v1/events");
        requireGood(connection);
        return connection.getInputStream();
    }

    private HttpURLConnection open(String path) throws IOException {
        String address = Files.readString(file);
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(field(address, "url") + path).toURL().openConnection();
        connection.setConnectTimeout(LIMIT_MILLIS);
        connection.setReadTimeout(LIMIT_MILLIS);
        connection.setRequestProperty("Authorization", "Bearer " + field(address, "token"));
        return connection;
    }

    private static String field(String json, String name) throws IOException {
        Matcher matcher =
                Pattern.compile("\"" + name + "\"\\s*:\\s*\"([^\"]*)\"").matcher(json);
        if (!matcher.find()) {
            throw new IOException("daemon.json has no " + name);
        }
        return matcher.group(1);
    }

    private static String answer(HttpURLConnection connection) throws IOException {
        requireGood(connection);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void requireGood(HttpURLConnection connection) throws IOException {
        if (connection.getResponseCode() >= 300) {
            try (InputStream body = connection.getErrorStream()) {
                String problem = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
                throw new IOException("the chat answers " + connection.getResponseCode() + " " + problem);
            }
        }
    }
}
