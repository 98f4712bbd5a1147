package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.service.core.RefusedException;
import java.util.HashMap;
import java.util.Map;

/**
 * An HTTPS request.
 *
 * @param query the decoded query string; empty if there is none
 * @param token the token from the Authorization header; empty if there is none
 */
record Request(String method, String path, String query, String token, byte[] body) {
    /** The maximum body size. Larger bodies are refused without being parsed. */
    static final int MAX_BODY_BYTES = 2 << 20;

    private static final int MAX_PARAMETERS = 8;

    /** The parameters of the query. */
    Map<String, String> parameters() throws RefusedException {
        Map<String, String> parameters = new HashMap<>();
        for (String each : query.isEmpty() ? new String[0] : query.split("&", MAX_PARAMETERS + 1)) {
            int equals = each.indexOf('=');
            if (equals <= 0 || parameters.size() == MAX_PARAMETERS) {
                throw new RefusedException(Reason.MALFORMED, "the query is not name=value&…");
            }
            parameters.put(each.substring(0, equals), each.substring(equals + 1));
        }
        return parameters;
    }
}
