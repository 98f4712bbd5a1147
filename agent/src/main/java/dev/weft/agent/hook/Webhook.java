package dev.weft.agent.hook;

import dev.weft.agent.http.json.EventJson;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.Alerts;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** An address to which alerts are posted. Whoever knows it can post there, so no message and no text names it. */
record Webhook(WebhookFormat format, URI url) implements Receiver {
    static final int MAX_URL_LENGTH = 2_000;

    /** So that any one line fits into a message. */
    private static final int MAX_LINE_CHARS = 400;

    /** An older alert says when it happened. */
    private static final long FRESH_SECONDS = 60;

    /** Their decisions tell more, namely who has signed them. */
    private static final Set<String> TOLD_AS_DECISIONS =
            Set.of(MembershipEvent.Kind.JOINED.word(), MembershipEvent.Kind.REVOKED.word());

    /** A proxy's word that nothing answers behind it. */
    private static final Set<Integer> OUTAGES = Set.of(502, 503, 504);

    private static final int TOO_MANY_REQUESTS = 429;

    /** @param format null for the one that the address suggests */
    static Webhook parse(String typed, @Nullable String format) {
        String text = typed.strip();
        try {
            URI url = new URI(text);
            if (text.length() <= MAX_URL_LENGTH
                    && text.matches("(?i)https?://.*")
                    && url.getHost() != null
                    && url.getPort() <= 65_535) {
                return new Webhook(format == null ? WebhookFormat.of(url) : WebhookFormat.named(format), url);
            }
        } catch (URISyntaxException e) {
            // Its message would quote the address.
        }
        throw new IllegalArgumentException(
                "an address for alerts begins with https:// or http:// and a host, has no blanks," + " and is at most "
                        + MAX_URL_LENGTH + " characters long");
    }

    @Override
    public boolean wants(JournalLine alert) {
        return alert.alert().equals(Alerts.DECISION)
                || !TOLD_AS_DECISIONS.contains(event(alert).event());
    }

    private static EventJson event(JournalLine alert) {
        try {
            return Json.read(alert.alert().getBytes(StandardCharsets.UTF_8), EventJson.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String line(JournalLine alert) {
        String words = alert.alert().equals(Alerts.DECISION)
                ? alert.name() + " " + alert.text()
                : EventMessage.words(alert.name(), event(alert));
        Instant time = Objects.requireNonNullElse(alert.signedAt(), alert.time());
        return words.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?").replaceFirst("^(.{" + MAX_LINE_CHARS + "}).+", "$1…")
                + (time.getEpochSecond() + FRESH_SECONDS < Clock.system().epochSeconds()
                        ? " (" + time.truncatedTo(ChronoUnit.SECONDS) + ")"
                        : "");
    }

    @Override
    public int room(List<JournalLine> alerts, Snapshot now) {
        int fitting = 0;
        for (int bytes = 0; fitting < alerts.size(); fitting++) {
            bytes += line(alerts.get(fitting)).getBytes(StandardCharsets.UTF_8).length + 1;
            if (bytes > WebhookFormat.MAX_TEXT_BYTES) {
                break;
            }
        }
        return Math.max(1, fitting);
    }

    @Override
    public void send(List<JournalLine> alerts, Snapshot now) throws IOException {
        List<String> lines = new ArrayList<>(alerts.stream().map(Webhook::line).toList());
        lines.addAll(EventMessage.causes(now));
        post(lines, now);
    }

    void post(List<String> lines, Snapshot now) throws IOException {
        String node = now.view().member(now.self()).map(Member::name).orElse("");
        WebhookFormat.Request request =
                format.request(new WebhookFormat.Message(now.view().networkName(), node, lines));
        Map<String, String> headers = new HashMap<>(request.headers());
        if (url.getUserInfo() != null) {
            headers.put(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(url.getUserInfo().getBytes(StandardCharsets.UTF_8)));
        }
        Poster.Answer answer = exchange(headers, request.body());
        String refusal = "it answers with HTTP status " + answer.status();
        if (answer.status() == TOO_MANY_REQUESTS || OUTAGES.contains(answer.status())) {
            String seconds = answer.retryAfter();
            throw new UnavailableException(
                    refusal,
                    seconds.matches("\\d{1,9}(\\.\\d+)?") ? (long) Math.ceil(1_000 * Double.parseDouble(seconds)) : 0);
        } else if (answer.status() / 100 != 2) {
            throw new IOException(refusal + "; check the address, its password or token, and the format");
        }
    }

    private Poster.Answer exchange(Map<String, String> headers, String body) throws UnavailableException {
        try {
            return Surroundings.current()
                    .edge(Poster.class, Poster.OverHttp::new)
                    .post(url, headers, body);
        } catch (HttpTimeoutException e) {
            throw new UnavailableException("it does not answer in time", 0);
        } catch (SSLException e) {
            throw new UnavailableException("its TLS fails, or this machine does not trust its certificate", 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new UnavailableException("its name does not resolve, or it takes no connection from this machine", 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the agent is ending", 0);
        }
    }

    @Override
    public String toString() {
        return format.word();
    }
}
