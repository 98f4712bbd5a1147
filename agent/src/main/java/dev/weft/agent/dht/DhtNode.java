package dev.weft.agent.dht;

import dev.weft.controlplane.Endpoint;

/** A node with the id that it, or another node, claims for it. */
record DhtNode(DhtId id, Endpoint endpoint) {}
