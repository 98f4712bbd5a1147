/**
 * A client of BitTorrent's DHT over IPv4 (BEP 5, 42, 43 and 44). It reads and writes signed items, answers no query,
 * and stores nothing for others. {@link dev.weft.agent.dht.DhtClient} has the socket; the rest is sans-IO.
 */
@NullMarked
package dev.weft.agent.dht;

import org.jspecify.annotations.NullMarked;
