/** Lets members that cannot reach each other exchange their endpoints through sealed records in BitTorrent's DHT. */
@NullMarked
package dev.weft.agent.rendezvous;

import org.jspecify.annotations.NullMarked;
