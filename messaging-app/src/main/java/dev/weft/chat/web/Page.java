package dev.weft.chat.web;

import dev.weft.program.http.PageFiles;
import io.javalin.config.RoutesConfig;
import java.util.List;

/**
 * The web page. It contains no secrets, so any loopback client may fetch it; its data comes from routes that require
 * the token.
 */
final class Page {
    static final List<String> ASSETS = List.of(
            "alerts.js",
            "api.js",
            "app.js",
            "attachments.js",
            "banners.js",
            "composer.js",
            "conversation.js",
            "dialog.js",
            "explain.js",
            "files.js",
            "finder.js",
            "icon.svg",
            "kept.js",
            "markup.js",
            "mention.js",
            "outbox.js",
            "people.js",
            "persons.js",
            "place.js",
            "reader.js",
            "rooms.js",
            "shared.js",
            "stream.js",
            "style.css",
            "timeline.js",
            "unread.js",
            "words.js");

    private Page() {}

    static void register(RoutesConfig routes) {
        PageFiles files = new PageFiles(Page.class, "", ASSETS);
        routes.get("/", files::index);
        routes.get("/assets/{name}", files::asset);
    }
}
