package dev.weft.agent.cli.command;

import org.jspecify.annotations.Nullable;

/**
 * The output of {@code init} and {@code join}.
 *
 * @param networkId 26 characters
 * @param networkName null until the first contact with a member
 * @param nodeId 26 characters
 * @param meshIp4 null until the first contact with a member
 * @param meshIp6 address inside the mesh
 */
public record Enrolled(
        String networkId,
        @Nullable String networkName,
        String nodeId,
        @Nullable String meshIp4,
        String meshIp6) {}
