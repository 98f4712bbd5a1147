/**
 * The connection layer of the HTTP interface: sockets and ports, access checks, limits, and request and response I/O.
 */
@NullMarked
package dev.weft.agent.http.connection;

import org.jspecify.annotations.NullMarked;
