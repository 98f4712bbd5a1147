package dev.weft.chat;

import dev.weft.chat.core.step.Notice;
import java.util.List;

/** Receives chat events on the owner thread. Its methods must not block. */
public interface ChatListener {
    /** Reports events that have been stored. */
    void happened(List<Notice> notices, ChatAccess chat);

    /** The chat has failed, or restarted from its store, so earlier notices may be outdated. */
    void restarted();

    /** Whether a page, a terminal or a program is waiting for events. */
    boolean isWatched();
}
