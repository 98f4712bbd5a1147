package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/revocations}; at most one of {@code cut} and {@code since}.
 *
 * @param node name or id
 * @param cut number of its last entry that counts; the last known one when left out
 * @param since RFC 3339: the last entry that counts is the last one not later than this
 * @param restore names or ids of machines, names of invites, and the words of {@link ReadmissionsJson#decisions}, that
 *     it revoked or withdrew after the cut and that may return
 */
public record RevocationRequestJson(
        @Nullable String node,
        @Nullable Long cut,
        @Nullable String since,
        @Nullable List<String> restore) {}
