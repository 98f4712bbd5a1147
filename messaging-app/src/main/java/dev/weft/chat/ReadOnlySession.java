package dev.weft.chat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.store.ChatStore;
import dev.weft.controlplane.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the conversation be read while no {@link Session} can begin, as on a full disk. Its core has no connections, and
 * its steps are discarded. Owner thread only.
 */
final class ReadOnlySession implements AutoCloseable {
    private final ChatStore store;
    private final Function<ChatStore, ChatCore> loader;
    private @Nullable ChatCore core;

    ReadOnlySession(ChatStore store, Function<ChatStore, ChatCore> loader) {
        this.store = store;
        this.loader = loader;
    }

    /** Empty if the inquiry tried to change something. */
    <T> Optional<T> answer(Inquiry<T> inquiry, Supplier<DaemonState> outside) {
        ChatCore reading = core;
        if (reading == null) {
            reading = loader.apply(store);
            discardWork(reading);
        }
        // A core that may have been changed is ahead of its store, and is not used again.
        core = null;
        try {
            T value =
                    inquiry.answer(new ChatAccess(reading, store, Clock.system().now(), outside));
            if (discardWork(reading)) {
                return Optional.empty();
            }
            core = reading;
            return Optional.of(value);
        } catch (ChatRefusedException e) {
            return Optional.empty();
        }
    }

    /** Returns whether there was any. */
    private static boolean discardWork(ChatCore core) {
        int writes = core.takeStep().writes().size();
        return writes + core.files().takeWork().size() > 0;
    }

    @Override
    public void close() {
        store.close();
    }
}
