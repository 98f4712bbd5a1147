/**
 * Carries a member's datagrams over one WebSocket where UDP is blocked. Each end has two UDP sockets on loopback, which
 * WireGuard and the control plane take for the other end, so neither knows of TCP.
 */
@NullMarked
package dev.weft.agent.tcp;

import org.jspecify.annotations.NullMarked;
