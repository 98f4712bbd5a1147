package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/recovery}.
 *
 * @param phrase the recovery phrase, a secret
 * @param revoke the names or ids of the lost machines
 * @param cut the number of the last entry that counts, for a single machine
 * @param since RFC 3339; what they signed later does not count
 * @param dryRun whether to sign nothing
 * @param force ignored; programs of version 0.8 may send it
 */
public record RecoveryRequestJson(
        @Nullable String phrase,
        @Nullable List<String> revoke,
        @Nullable Long cut,
        @Nullable String since,
        @Nullable Boolean dryRun,
        @Nullable Boolean force) {
    @Override
    public String toString() {
        return "RecoveryRequestJson[revoke=" + revoke + "]";
    }
}
