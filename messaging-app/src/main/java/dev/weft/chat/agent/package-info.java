/** The client for the agent: reads the members, follows changes, and announces this chat. */
@NullMarked
package dev.weft.chat.agent;

import org.jspecify.annotations.NullMarked;
