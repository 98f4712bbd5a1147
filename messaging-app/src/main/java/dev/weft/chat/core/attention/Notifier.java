package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.core.step.Outbox;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.time.Moment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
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

    private final CoreContext context;
    private final Outbox outbox;
    private final Targets targets;
    private final Additions additions;
    private final Supplier<Mentions.Callee> asked;
    private final UnreadTexts unread;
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
    public Notifier(
            CoreContext context,
            Targets targets,
            Additions additions,
            Preferences preferences,
            Supplier<Mentions.Callee> self) {
        this.context = context;
        this.outbox = context.outbox;
        this.targets = targets;
        this.additions = additions;
        this.unread = new UnreadTexts(context, additions);
        this.preferences = preferences;
        this.asked = self;
    }

    /** Recounts the unread mentions if the names of this machine or its user have changed. */
    public void rosterChanged() {
        Mentions.Callee now = asked.get();
        if (!now.equals(self)) {
            self = now;
            unread.forget(place -> true);
            context.store.newestUnread(UnreadTexts.MAX_NOTED).forEach(message -> unread.note(message, now));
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

    public UnreadTexts unread() {
        return unread;
    }

    /** Marks those of the messages as read that are stored and unread. */
    public void shown(Collection<MessageId> ids) {
        List<MessageId> read = ids.stream()
                .filter(id -> context.message(id).filter(Message::isUnread).isPresent())
                .toList();
        if (!read.isEmpty()) {
            read.forEach(id -> outbox.write(new StoreWrite.Flagged(id, false)));
            outbox.notice(new Notice.Shown(read));
        }
    }

    /** Examines the current step and adds the notifications that are due. */
    public void processStep(Moment now) {
        if (haveNamesChanged) {
            haveNamesChanged = false;
            rosterChanged();
        }
        // The list grows when a deleted message stops being unread.
        for (int next = 0; next < outbox.notices().size(); next++) {
            Notice notice = outbox.notices().get(next);
            if (notice instanceof Notice.ItemAdded added && added.item() instanceof Message message) {
                came(message, now);
            } else if (notice instanceof Notice.MarkedRead read) {
                forget(place -> (read.scope().equals(Scope.ALL) || read.scope().equals(place.with()))
                        && place.position().compareTo(read.upTo()) <= 0);
            } else if (notice instanceof Notice.Shown shown) {
                Set<MessageId> ids = Set.copyOf(shown.messages());
                forget(place -> ids.contains(place.id()));
            }
        }
        for (StoreWrite write : outbox.writes()) {
            if (write instanceof StoreWrite.FeedDropped dropped) {
                unread.forget(place -> dropped.covers(place.id()));
            } else if (write instanceof StoreWrite.OldDropped old) {
                unread.forget(place -> place.id() instanceof MessageId.Direct id
                        && context.store
                                .direct(id)
                                .filter(kept -> kept.storedAtMillis() < old.itemsBeforeMillis())
                                .isPresent());
            }
        }
        if (nextWakeMillis() <= now.millis()) {
            notifyDue(now);
        }
    }

    private void came(Message message, Moment now) {
        if (message.isUnread()) {
            if (additions.isDeleted(message)) {
                shown(List.of(message.id()));
                return;
            }
            boolean isMention = unread.note(message, callee());
            // Later parts may have come first.
            new LongTexts(context)
                    .from(message).stream()
                            .skip(1)
                            .filter(Message::isUnread)
                            .forEach(part -> unread.note(part, callee()));
            if (isMention || !unread.continues(message.position(), message.writtenAtMillis())) {
                announce(message, isMention, now);
            }
        } else if (message.content().isChange()) {
            targets.of(message)
                    .filter(target -> !context.isOwn(target.author()))
                    .ifPresent(target -> changed(target, message.id(), now));
        }
    }

    /** An edit that adds a mention makes its message unread again, and a deleted message has nothing to read. */
    private void changed(Message target, MessageId change, Moment now) {
        if (additions.isDeleted(target)) {
            shown(List.of(target.id()));
        } else if (callee().isCalled(additions.current(target))
                && !callee().isCalled(additions.without(change, target))) {
            outbox.write(new StoreWrite.Flagged(target.id(), true));
            announce(target, unread.note(target, callee()), now);
        } else if (target.isUnread()) {
            unread.note(target, callee());
        }
    }

    private void announce(Message message, boolean isMention, Moment now) {
        Scope with = Scope.of(message);
        if (!preferences.isQuiet(now.wallMillis()) && (isMention || !preferences.isMuted(with))) {
            waiting.computeIfAbsent(with, scope -> new PendingNotification(due(scope, now)))
                    .add(message, isMention);
        }
    }

    private Mentions.Callee callee() {
        return self == null ? asked.get() : self;
    }

    private long due(Scope with, Moment now) {
        long free = notifiedAtMillis.getOrDefault(with, Long.MIN_VALUE / 2) + MIN_INTERVAL_MILLIS;
        return Math.max(now.millis() + UNREAD_MILLIS, free);
    }

    private void forget(Predicate<UnreadTexts.Mention> isRead) {
        unread.forget(isRead);
        waiting.forEach((with, messages) ->
                messages.read(message -> isRead.test(new UnreadTexts.Mention(message.id(), with, message.position()))));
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
