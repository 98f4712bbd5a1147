package dev.weft.agent.hook;

import dev.weft.program.json.Json;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What each service wants to be sent. Names come from other machines, so none may format text or mention anybody. */
enum WebhookFormat {
    NTFY,
    GOTIFY,
    SLACK,
    DISCORD,
    MATTERMOST,
    JSON;

    /** Discord takes 2,000 characters with the title; ntfy takes 4,096 bytes, and Slack and Mattermost more. */
    static final int MAX_TEXT_BYTES = 1_600;

    /** From 4 on, Gotify's app makes a sound. */
    private static final int GOTIFY_PRIORITY = 5;

    private static final int DISCORD_SUPPRESS_EMBEDS = 4;

    /** @param lines are free of control characters */
    record Message(String network, String node, List<String> lines) {}

    record Request(Map<String, String> headers, String body) {}

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static WebhookFormat named(String word) {
        return Stream.of(values())
                .filter(format -> format.word().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the formats are ntfy, gotify, slack, discord, mattermost and json"));
    }

    /** By the form that each service gives its addresses. */
    static WebhookFormat of(URI url) {
        String path = url.getPath();
        if (url.getHost().toLowerCase(Locale.ROOT).matches("hooks\\.slack(-gov)?\\.com")) {
            return SLACK;
        } else if (path.matches("/api(/v\\d+)?/webhooks/\\d+/[^/]+/?")) {
            return DISCORD;
        } else if (path.matches(".*/hooks/[a-z0-9]{26}/?")) {
            return MATTERMOST;
        } else if (path.endsWith("/message")
                && Objects.toString(url.getQuery(), "").contains("token=")) {
            return GOTIFY;
        }
        return path.matches("/[\\w-]{1,64}") ? NTFY : JSON;
    }

    Request request(Message message) {
        String title = "Weft " + message.network() + ", seen from " + message.node();
        String text = String.join("\n", message.lines());
        // Markdown formats nothing in a block of code, and Mattermost finds no mentions there.
        String block = "```\n" + (title + "\n" + text).replace('`', '\'') + "\n```";
        ObjectNode json = Json.object();
        switch (this) {
            case NTFY -> {
                return new Request(Map.of("Content-Type", "text/plain; charset=utf-8", "Title", title), text);
            }
            case GOTIFY -> json.put("title", title).put("message", text).put("priority", GOTIFY_PRIORITY);
            case SLACK ->
                json.put(
                                "text",
                                (title + "\n" + text)
                                        .replace("&", "&amp;")
                                        .replace("<", "&lt;")
                                        .replace(">", "&gt;"))
                        .put("mrkdwn", false)
                        .put("unfurl_links", false);
            case DISCORD ->
                json.put("content", block)
                        .put("flags", DISCORD_SUPPRESS_EMBEDS)
                        .putObject("allowed_mentions")
                        .putArray("parse");
            case MATTERMOST -> json.put("text", block);
            case JSON ->
                json.put("network", message.network())
                        .put("node", message.node())
                        .put("text", text)
                        .putPOJO("alerts", message.lines());
        }
        return new Request(Map.of("Content-Type", "application/json"), Json.text(json));
    }
}
