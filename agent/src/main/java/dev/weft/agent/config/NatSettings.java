package dev.weft.agent.config;

/**
 * What the agent does by itself to connect machines that are behind NATs or have moved.
 *
 * @param relayByDefault whether the settings leave it to the agent to offer a relay
 * @param portMapping whether a home router may be asked to forward both ports
 * @param lanDiscovery whether silent members may be looked for on the LAN
 */
public record NatSettings(boolean relayByDefault, boolean portMapping, boolean lanDiscovery) {}
