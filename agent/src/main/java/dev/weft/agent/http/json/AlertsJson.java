package dev.weft.agent.http.json;

import dev.weft.agent.decision.json.NamedNodeJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where this machine sends alerts.
 *
 * @param program whether {@code onEvent} names one
 * @param others the other members that send alerts
 */
public record AlertsJson(List<Receiver> receivers, boolean program, List<NamedNodeJson> others) {
    /**
     * One address, of which only the host is told.
     *
     * @param failure why the last attempt has failed; empty if it has not
     */
    public record Receiver(int number, String format, String host, String failure) {}

    /** @param format null for the one that the address suggests */
    public record Request(@Nullable String url, @Nullable String format) {
        @Override
        public String toString() {
            return "a secret address";
        }
    }
}
