package dev.weft.agent.http.json;

import dev.weft.agent.decision.json.NamedNodeJson;
import java.util.List;

/**
 * The answer to {@code POST /v1/locate}.
 *
 * @param answered whether the member's agent was heard from an endpoint that was tried
 * @param tried where it was called
 * @param heardFrom the sources of its authenticated datagrams meanwhile
 */
public record LocationJson(NamedNodeJson member, boolean answered, List<String> tried, List<String> heardFrom) {}
