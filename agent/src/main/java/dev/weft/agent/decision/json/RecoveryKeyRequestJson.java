package dev.weft.agent.decision.json;

import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/recovery/key}.
 *
 * @param key the public key of a new recovery phrase, in base64
 */
public record RecoveryKeyRequestJson(@Nullable String key) {}
