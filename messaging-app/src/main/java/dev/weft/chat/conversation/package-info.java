/** The user-visible model: messages, their ids, states and positions in the conversation, and gaps. */
@NullMarked
package dev.weft.chat.conversation;

import org.jspecify.annotations.NullMarked;
