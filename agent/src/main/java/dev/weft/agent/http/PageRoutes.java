package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.PageJson;
import dev.weft.controlplane.Endpoint;
import io.javalin.config.RoutesConfig;
import java.util.function.Supplier;

/**
 * Serves the page that shows the other routes' data in a browser, and reports its URL.
 *
 * @param address a request for the page's URL gets its result, or the problem that it throws
 */
record PageRoutes(Supplier<Endpoint> address) {

    void register(RoutesConfig routes) {
        Answers.read(routes, "/", AgentPage.FILES::index);
        Answers.read(routes, "/assets/{name}", AgentPage.FILES::asset);
        ManualFiles.register(routes);
        Answers.readJson(routes, "/v1/page", context -> PageJson.at(address.get()));
    }
}
