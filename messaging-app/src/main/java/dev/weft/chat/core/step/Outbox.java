package dev.weft.chat.core.step;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.chat.store.StoreWrite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the effects of one step. */
public final class Outbox {
    private List<StoreWrite> writes = new ArrayList<>();
    private List<ChatStep.Outgoing> sends = new ArrayList<>();
    private List<ChatStep.Closing> closes = new ArrayList<>();
    private List<Notice> notices = new ArrayList<>();
    private List<ChatStep.LogLine> logs = new ArrayList<>();
    private final Map<MessageId, Message> added = new LinkedHashMap<>();
    private boolean viewChanged;

    public void write(StoreWrite write) {
        writes.add(write);
    }

    /** Stores a new item, and tells the front ends. */
    public void add(ConversationItem item) {
        writes.add(new StoreWrite.ItemAdded(item));
        notices.add(new Notice.ItemAdded(item));
        if (item instanceof Message message) {
            added.put(message.id(), message);
        }
    }

    /** Puts another form in the place of a message of this step. */
    public void replace(Message message) {
        Message before = added.put(message.id(), message);
        writes.replaceAll(write ->
                write instanceof StoreWrite.ItemAdded item && item.item().equals(before)
                        ? new StoreWrite.ItemAdded(message)
                        : write);
        notices.replaceAll(
                notice -> notice instanceof Notice.ItemAdded item && item.item().equals(before)
                        ? new Notice.ItemAdded(message)
                        : notice);
    }

    /** The messages of this step, which are not in the store yet. */
    public Map<MessageId, Message> added() {
        return Collections.unmodifiableMap(added);
    }

    public void send(long connection, long start, Frame frame) {
        sends.add(new ChatStep.Outgoing(connection, FrameCodec.encode(start, frame)));
    }

    /** Sends one frame to several connections, encoding it only once. */
    public void sendToAll(Collection<Connection> connections, long start, Frame frame) {
        byte[] bytes = FrameCodec.encode(start, frame);
        connections.forEach(connection -> sends.add(new ChatStep.Outgoing(connection.id, bytes)));
    }

    public void close(long connection, String reason) {
        closes.add(new ChatStep.Closing(connection, reason));
    }

    public void notice(Notice notice) {
        notices.add(notice);
    }

    /** The notices collected in this step so far. */
    public List<Notice> notices() {
        return Collections.unmodifiableList(notices);
    }

    public List<StoreWrite> writes() {
        return Collections.unmodifiableList(writes);
    }

    public void viewChanged() {
        viewChanged = true;
    }

    /** @param fields alternating names and values */
    public void log(boolean isWarning, String name, Object... fields) {
        Map<String, Object> named = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            named.put(String.valueOf(fields[i]), fields[i + 1]);
        }
        logs.add(new ChatStep.LogLine(isWarning, name, named));
    }

    public ChatStep take() {
        if (viewChanged) {
            notices.add(new Notice.ViewChanged());
        }
        ChatStep step = new ChatStep(writes, sends, closes, notices, logs);
        writes = new ArrayList<>();
        sends = new ArrayList<>();
        closes = new ArrayList<>();
        notices = new ArrayList<>();
        logs = new ArrayList<>();
        added.clear();
        viewChanged = false;
        return step;
    }
}
