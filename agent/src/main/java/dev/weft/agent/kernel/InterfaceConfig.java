package dev.weft.agent.kernel;

import dev.weft.controlplane.identity.PublicKey32;
import java.nio.file.Path;

/**
 * The local settings of this machine's WireGuard interface.
 *
 * @param name like {@code wg0}
 * @param listenPort its UDP port
 * @param privateKeyFile holds the private key, one line of base64
 * @param mtu in bytes; 0: as the underlay allows
 * @param ownKey the public half of that key
 * @param keepaliveSeconds the keepalive interval of an idle tunnel; 0 = never, or {@link #KEEPALIVE_WHERE_NEEDED}
 * @param relay whether it relays traffic between members
 */
public record InterfaceConfig(
        String name,
        int listenPort,
        Path privateKeyFile,
        int mtu,
        PublicKey32 ownKey,
        int keepaliveSeconds,
        boolean relay) {
    public static final int MTU_OF_UNDERLAY = 0;
    /** Sends keepalives only from behind a NAT and to unreached peers. */
    public static final int KEEPALIVE_WHERE_NEEDED = -1;

    public static final int NEEDED_KEEPALIVE_SECONDS = 25;

    public InterfaceConfig withOwnKey(PublicKey32 newKey) {
        return new InterfaceConfig(name, listenPort, privateKeyFile, mtu, newKey, keepaliveSeconds, relay);
    }

    public InterfaceConfig withRelay(boolean newRelay) {
        return new InterfaceConfig(name, listenPort, privateKeyFile, mtu, ownKey, keepaliveSeconds, newRelay);
    }

    public InterfaceConfig withMtu(int newMtu) {
        return new InterfaceConfig(name, listenPort, privateKeyFile, newMtu, ownKey, keepaliveSeconds, relay);
    }
}
