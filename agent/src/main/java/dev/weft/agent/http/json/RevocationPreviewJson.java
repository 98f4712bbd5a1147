package dev.weft.agent.http.json;

/**
 * What a revocation would do about the target's own revocations and withdrawals after the cut.
 *
 * @param keptOut what would be revoked or withdrawn again
 * @param restored what would return
 */
public record RevocationPreviewJson(ReadmissionsJson keptOut, ReadmissionsJson restored) {}
