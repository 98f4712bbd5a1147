package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.protocol.TlsKey;
import dev.weft.controlplane.identity.ServerTrust;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Runs {@code weft coordinator} as users do and measures its resource usage. */
public final class CoordinatorProcess {
    /** Clock ticks in /proc: 100 a second on every Linux that Java runs on. */
    private static final double TICKS_PER_SECOND = 100;

    private final Process process;
    private final URL metrics;
    private final SSLSocketFactory sockets;

    /** A sample of resource usage. The byte counts cover datagrams. */
    public record Use(
            long nanos,
            double cpuSeconds,
            long memoryKibibytes,
            long highestMemoryKibibytes,
            long receivedBytes,
            long sentBytes) {}

    private CoordinatorProcess(Process process, URL metrics, String key) {
        this.process = process;
        this.metrics = metrics;
        this.sockets = ServerTrust.sockets(shown -> TlsKey.nameOf(shown).equals(key));
    }

    public static CoordinatorProcess start(Path folder, InetSocketAddress listen, String key) throws IOException {
        String weft = System.getProperty("bench.weft", "agent/src/main/dist/weft");
        URL metrics =
                URI.create("https://127.0.0.1:" + listen.getPort() + "/metrics").toURL();
        return new CoordinatorProcess(
                new ProcessBuilder(
                                weft,
                                "coordinator",
                                "--state-dir",
                                folder.toString(),
                                "--listen",
                                "127.0.0.1:" + listen.getPort(),
                                "--log-level",
                                "warn")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start(),
                metrics,
                key);
    }

    public Use use() throws IOException {
        String page = metrics();
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        String stat = Files.readString(proc.resolve("stat"));
        // The process name is in parentheses and may contain any character.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        String status = Files.readString(proc.resolve("status"));
        return new Use(
                System.nanoTime(),
                (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND,
                number(status, "VmRSS:\\s+"),
                number(status, "VmHWM:\\s+"),
                number(page, "bytes_total\\{direction=\"received\"} "),
                number(page, "bytes_total\\{direction=\"sent\"} "));
    }

    private String metrics() throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection) metrics.openConnection();
        connection.setSSLSocketFactory(sockets);
        connection.setHostnameVerifier((name, session) -> true);
        try (InputStream stream = connection.getInputStream()) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static long number(String text, String before) {
        Matcher matcher = Pattern.compile(before + "(\\d+)").matcher(text);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }

    public void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
