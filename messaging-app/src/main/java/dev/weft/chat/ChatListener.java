package dev.weft.chat;

import dev.weft.chat.core.step.Notice;
import java.util.List;

/** Hears what happens, on the owner thread: must return at once. */
public interface ChatListener {
    /** These things happened, and are stored. */
    void happened(List<Notice> notices, ChatAccess chat);

    /** What was told before may be outdated: the chat has begun anew from its store. */
    void restarted();

    /** Whether a page, a terminal or a program is waiting for events. */
    boolean isWatched();
}
