package dev.weft.chat;

import dev.weft.chat.conversation.ChatRefusedException;

/**
 * A query or action from a front end. It runs on the owner thread, and its changes to the core are stored before it is
 * answered.
 */
@FunctionalInterface
public interface Inquiry<T> {
    T answer(ChatAccess chat) throws ChatRefusedException;
}
