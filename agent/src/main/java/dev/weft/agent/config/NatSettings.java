package dev.weft.agent.config;

/**
 * What the agent does by itself to connect machines behind NATs.
 *
 * @param relayByDefault whether the settings leave it to the agent to offer a relay
 * @param portMapping whether a home router may be asked to forward both ports
 */
public record NatSettings(boolean relayByDefault, boolean portMapping) {
    public static final NatSettings DEFAULT = new NatSettings(true, true);
}
