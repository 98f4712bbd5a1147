package dev.weft.chat;

import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.store.ChatStore;
import dev.weft.controlplane.time.Moment;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Access to the whole chat at one moment, for one {@link Inquiry} or one {@link ChatListener} call. Its views are built
 * lazily.
 */
public final class ChatAccess {
    private final ChatCore core;
    private final ChatStore store;
    private final Moment now;
    private final Supplier<DaemonState> outside;
    private @Nullable ChatView view;
    private @Nullable DaemonState surroundings;

    ChatAccess(ChatCore core, ChatStore store, Moment now, Supplier<DaemonState> outside) {
        this.core = core;
        this.store = store;
        this.now = now;
        this.outside = outside;
    }

    public ChatCore core() {
        return core;
    }

    public ChatStore store() {
        return store;
    }

    public Moment now() {
        return now;
    }

    /** The core's state, apart from the conversation. */
    public ChatView view() {
        if (view == null) {
            view = core.view();
        }
        return view;
    }

    /** The daemon's state outside the core. */
    public DaemonState surroundings() {
        if (surroundings == null) {
            surroundings = outside.get();
        }
        return surroundings;
    }
}
