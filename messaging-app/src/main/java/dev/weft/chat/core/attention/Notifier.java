package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.core.step.Outbox;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.time.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the user of new messages that stay unread. A user who is viewing the conversation reads a message moments
 * after it arrives, and so is not notified.
 */
public final class Notifier {
    /** How long a message may stay unread before it triggers a notification. */
    public static final long UNREAD_MILLIS = 1_500;

    /** The minimum interval between notifications for one conversation; messages in between share one notification. */
    public static final long MIN_INTERVAL_MILLIS = 5_000;

    private final Outbox outbox;
    private final ChatStore store;
    private final Supplier<Mentions.Callee> asked;
    private final UnreadMentions mentions = new UnreadMentions();
    private final Map<Scope, PendingNotification> waiting = new HashMap<>();
    private final Map<Scope, Long> notifiedAtMillis = new HashMap<>();
    private Preferences preferences;
    /** The cached names of this machine and its user; null until they are first looked up. */
    private Mentions.@Nullable Callee self;

    private boolean haveNamesChanged;

    /**
     * Starts from the stored state.
     *
     * @param self supplies the names of this machine and its user
     */
    public Notifier(Outbox outbox, ChatStore store, Preferences preferences, Supplier<Mentions.Callee> self) {
        this.outbox = outbox;
        this.store = store;
        this.preferences = preferences;
        this.asked = self;
    }

    /** Recounts the unread mentions if the names of this machine or its user have changed. */
    public void rosterChanged() {
        Mentions.Callee now = asked.get();
        if (!now.equals(self)) {
            self = now;
            mentions.clear();
            store.newestUnread(UnreadMentions.MAX_COUNTED).stream()
                    .filter(item -> now.isCalled(item.content()))
                    .forEach(item -> mentions.add(item.position()));
        }
    }

    /** Like {@link #rosterChanged}, but deferred until just before this step's new messages are processed. */
    public void namesChanged() {
        haveNamesChanged = true;
    }

    public Preferences preferences() {
        return preferences;
    }

    public void prefer(Preferences changed) {
        preferences = changed;
        outbox.write(new StoreWrite.Preferred(changed));
        outbox.viewChanged();
    }

    /** How many unread group messages mention this machine. */
    public int unreadMentions() {
        return mentions.count();
    }

    /** Examines the current step and adds the notifications that are due. */
    public void processStep(Moment now) {
        if (haveNamesChanged) {
            haveNamesChanged = false;
            rosterChanged();
        }
        for (Notice notice : List.copyOf(outbox.notices())) {
            if (notice instanceof Notice.ItemAdded added) {
                came(added.item(), now);
            } else if (notice instanceof Notice.MarkedRead read) {
                read(read.scope(), read.upTo());
            }
        }
        for (StoreWrite write : outbox.writes()) {
            if (write instanceof StoreWrite.FeedDropped dropped) {
                mentions.drop(dropped.author(), dropped.base());
            }
        }
        if (nextWakeMillis() <= now.millis()) {
            notifyDue(now);
        }
    }

    private void came(ConversationItem item, Moment now) {
        boolean isMention = false;
        if (item instanceof ConversationItem.Group group && group.isUnread()) {
            isMention = isCalled(group.content());
            if (isMention) {
                mentions.add(group.position());
            }
        } else if (!(item instanceof ConversationItem.Direct direct) || !direct.isUnread()) {
            return;
        } else {
            isMention = isCalled(direct.content());
        }
        Scope with = Scope.of(item);
        if (!preferences.isQuiet(now.wallMillis()) && (isMention || !preferences.isMuted(with))) {
            waiting.computeIfAbsent(with, scope -> new PendingNotification(due(scope, now)))
                    .add(item, isMention);
        }
    }

    private boolean isCalled(Content content) {
        return (self == null ? asked.get() : self).isCalled(content);
    }

    private long due(Scope with, Moment now) {
        long free = notifiedAtMillis.getOrDefault(with, Long.MIN_VALUE / 2) + MIN_INTERVAL_MILLIS;
        return Math.max(now.millis() + UNREAD_MILLIS, free);
    }

    private void read(Scope scope, Position upTo) {
        if (scope.kind() != Scope.Kind.DIRECT) {
            mentions.read(upTo);
        }
        waiting.forEach((with, messages) -> {
            if (scope.equals(Scope.ALL) || scope.equals(with)) {
                messages.read(upTo);
            }
        });
    }

    private void notifyDue(Moment now) {
        waiting.entrySet().removeIf(entry -> {
            PendingNotification messages = entry.getValue();
            if (messages.dueMillis > now.millis()) {
                return false;
            }
            if (!preferences.isQuiet(now.wallMillis())) {
                messages.foremost().ifPresent(item -> {
                    notifiedAtMillis.put(entry.getKey(), now.millis());
                    outbox.notice(new Notice.Notified(entry.getKey(), messages.count(), messages.hasMention(), item));
                });
            }
            return true;
        });
        notifiedAtMillis.values().removeIf(at -> at + MIN_INTERVAL_MILLIS < now.millis());
    }

    /** When {@link #processStep} next has a notification due. */
    public long nextWakeMillis() {
        long next = Long.MAX_VALUE;
        for (PendingNotification messages : waiting.values()) {
            next = Math.min(next, messages.dueMillis);
        }
        return next;
    }
}
