package dev.weft.agent.dht;

import java.util.Optional;

/**
 * The outcome of a request.
 *
 * @param item the correctly signed item with the highest sequence number; for a put, what was there before
 * @param answered how many nodes answered the lookup; 0 means that the DHT was not reached
 * @param stored how many nodes claim to have stored the item of a put
 */
public record DhtResult(Optional<DhtItem> item, int answered, int stored) {}
