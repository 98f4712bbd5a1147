/** A client for the local agent's Unix socket. */
@NullMarked
package dev.weft.agent.http.client;

import org.jspecify.annotations.NullMarked;
