/**
 * HTTP over the agent's Unix socket, for the commands and the chat. The JDK's client cannot use such a socket, and a
 * library would be loaded at the start of every command. It also reads the streams of events.
 */
@NullMarked
package dev.weft.program.client;

import org.jspecify.annotations.NullMarked;
