/** The daemon: one owner thread that drives the core, store and connections, fed by the agent and the front ends. */
@NullMarked
package dev.weft.chat;

import org.jspecify.annotations.NullMarked;
