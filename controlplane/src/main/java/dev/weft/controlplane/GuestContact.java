package dev.weft.controlplane;

/**
 * What a gateway knows of one of its guests.
 *
 * @param latestHandshakeSeconds since 1970, by the gateway's clock; 0 if its interface has seen none
 * @param isConnected whether the session of that handshake is still valid
 */
public record GuestContact(long latestHandshakeSeconds, boolean isConnected) {}
