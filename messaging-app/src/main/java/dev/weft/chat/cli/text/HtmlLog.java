package dev.weft.chat.cli.text;

import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.SafeText;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Renders a conversation as a self-contained HTML page. Message text is escaped. */
public final class HtmlLog {
    public static final String END = "</table>";

    private HtmlLog() {}

    /** @param contents tells readers which conversations the page holds */
    public static String head(JsonNode status, String contents) {
        String title = escaped(status.at("/network/name").asString()) + " chat";
        return "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>" + title + "</title>\n"
                + "<style>body { font: 1rem/1.4 system-ui, sans-serif; margin: 2rem auto; max-width: 60rem }"
                + " td { padding: .2rem .6rem; vertical-align: top } td:first-child { white-space: nowrap; color: #666 }"
                + " td:last-child { white-space: pre-wrap; overflow-wrap: anywhere }</style>\n<h1>" + title
                + "</h1>\n<p>" + escaped(contents) + "</p>\n<table>";
    }

    public static String row(JsonNode item) {
        String kind = item.path("kind").asString();
        boolean isTalk = Set.of("message", "direct", "room").contains(kind);
        String to = switch (kind) {
            case "direct" -> " → " + Member.where(item.path("to"));
            case "room" -> ItemLine.inside(item);
            default -> "";
        };
        String who = isTalk ? Member.who(item.path("author")) + to : "*";
        String text = ItemLine.words(item);
        return "<tr><td>" + ItemLine.time(item.path("at").asString()) + "<td>" + escaped(who) + "<td>" + escaped(text);
    }

    private static String escaped(String text) {
        return SafeText.lines(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
