package dev.weft.agent.http.json;

import java.util.List;

/**
 * The result of a health check.
 *
 * @param status {@code ok} or {@code failing}
 * @param reasons explains a failure to the user; empty when healthy
 */
public record HealthJson(String status, List<String> reasons) {
    public static HealthJson of(List<String> reasons) {
        return new HealthJson(reasons.isEmpty() ? "ok" : "failing", reasons);
    }
}
