package dev.weft.agent.wireguard;

import dev.weft.controlplane.identity.PublicKey32;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An interface as reported by WireGuard, without its secrets.
 *
 * @param publicKey the interface's key; empty until one is set
 * @param listenPort its UDP port
 * @param peers by public key
 * @param malformed human-readable descriptions of the parts that could not be parsed; never the raw text, which may
 *     contain a key
 */
public record WireGuardState(
        Optional<PublicKey32> publicKey,
        int listenPort,
        SortedMap<PublicKey32, PeerState> peers,
        List<String> malformed) {
    /** Returns the state of an unconfigured interface. */
    public static WireGuardState empty() {
        return new WireGuardState(Optional.empty(), 0, new TreeMap<>(), List.of());
    }

    public WireGuardState {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        malformed = List.copyOf(malformed);
    }
}
