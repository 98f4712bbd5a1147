package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.PageJson;
import dev.weft.controlplane.Endpoint;
import io.javalin.config.RoutesConfig;
import java.util.function.Supplier;

/** Serves the page that shows the other routes' data in a browser, and reports its URL. */
final class PageRoutes {
    private final Supplier<Endpoint> address;

    /** A request for the page's URL gets the result of {@code address}, or the problem that it throws. */
    PageRoutes(Supplier<Endpoint> address) {
        this.address = address;
    }

    void register(RoutesConfig routes) {
        Answers.read(routes, "/", AgentPage.FILES::index);
        Answers.read(routes, "/assets/{name}", AgentPage.FILES::asset);
        ManualFiles.register(routes);
        Answers.read(routes, "/v1/page", context -> Answers.json(context, PageJson.at(address.get())));
    }
}
