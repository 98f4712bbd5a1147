package dev.weft.agent.http;

import dev.weft.program.http.PageFiles;
import java.util.List;

/** The files of the agent's page. The lab's page shares its style and wording. */
public final class AgentPage {
    static final List<String> ASSETS = List.of(
            "activity.css",
            "activity.js",
            "app.js",
            "console.css",
            "map.css",
            "map.js",
            "map-layout.js",
            "tabs.js",
            "changes.js",
            "detail.js",
            "icon.svg",
            "live.js",
            "members.js",
            "moments.js",
            "overview.js",
            "past.js",
            "place.js",
            "reach.js",
            "rules.js",
            "guests.js",
            "style.css",
            "verdict.js",
            "words.js");

    public static final PageFiles FILES = new PageFiles(AgentPage.class, "page/", ASSETS);

    private AgentPage() {}
}
