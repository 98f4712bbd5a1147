/** What lets a browser act for an admin: one-time links, the sessions that they open, and what a session may ask. */
@NullMarked
package dev.weft.agent.http.console;

import org.jspecify.annotations.NullMarked;
