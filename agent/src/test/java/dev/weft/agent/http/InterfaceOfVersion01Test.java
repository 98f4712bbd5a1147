package dev.weft.agent.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.OfferOfVersion01;
import dev.weft.controlplane.metrics.PrometheusText;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs and dashboards that were made for version 0.1 keep working; other tests check the description itself. */
class InterfaceOfVersion01Test {
    /** One for each family that the control plane's counters have. */
    static final Map<String, Long> COUNTERS =
            Map.of("dropped.malformed", 1L, "entries.new", 1L, "datagrams.sent", 1L, "bytes.sent", 1L, "else", 1L);

    private final FakeAgentNode agent = new FakeAgentNode();
    private final TestHttp http;

    @AutoClose
    final AgentServer server;

    InterfaceOfVersion01Test(@TempDir Path folder) {
        http = new TestHttp(folder.resolve("run/weft.sock"));
        server = AgentServer.start(agent, http.socket());
    }

    @Test
    void everyRouteAndFieldStillExists() throws IOException {
        JsonNode document = Json.tree(http.get("/openapi.json").body());

        OfferOfVersion01.assertKept("routes.txt", DescribedRoutes.of(document));
    }

    @Test
    void everyMetricStillExists() throws IOException {
        agent.controlPlane.counters = COUNTERS;

        PrometheusText metrics = PrometheusText.parse(TestHttp.text(http.get("/metrics")));

        OfferOfVersion01.assertKept("metrics.txt", metrics.families());
    }
}
