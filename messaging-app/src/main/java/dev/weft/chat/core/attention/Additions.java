package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Original;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tracks reactions to messages, and authors' edits and deletions of their own. Repeating a reaction withdraws it. */
public final class Additions {
    /** The most messages whose additions are tracked; the oldest are evicted first. */
    static final int MAX_TARGETS = 10_000;

    /** A message's author has as many again, so that others cannot crowd out an edit or a deletion. */
    private static final int MAX_PER_TARGET = 500;

    private final CoreContext context;
    private final Targets targets;
    /** By the target's key, because its author may not be known yet. */
    private final Map<String, List<Given>> byTarget = new LinkedHashMap<>();

    /** How many notices of the current step have been looked at. */
    private int noticesSeen;

    /**
     * @param key the same for an addition and its copies
     * @param order among its author's additions to one message
     */
    private record Given(
            MessageId id, String key, NodeId author, Scope with, long atMillis, Content content, long order) {
        static Given of(Message message) {
            // An edit in a room has the hybrid time of its target, so only the numbers tell which came last.
            long order = message instanceof ConversationItem.Direct direct
                            && direct.message().isToRoom()
                    ? direct.message().number()
                    : message instanceof ConversationItem.Group group
                            ? Original.of(group.entry()).time()
                            : message.position().time();
            return new Given(
                    message.id(),
                    message.asTarget("").key(),
                    message.author(),
                    Scope.of(message),
                    message.writtenAtMillis(),
                    message.content(),
                    order);
        }

        boolean appliesTo(Message target) {
            return with.equals(Scope.of(target))
                    && (content.kind() == Content.Kind.REACTION || author.equals(target.author()));
        }
    }

    /**
     * An author's edit or deletion of a message.
     *
     * @param text empty for a deletion
     * @param atMillis by the author's clock
     * @param carriers the messages that hold it
     */
    public record Change(String text, long atMillis, List<MessageId> carriers) {
        public boolean isDeletion() {
            return text.isEmpty();
        }

        private Change continuedBy(Change next) {
            return new Change(
                    text + next.text,
                    atMillis,
                    Stream.concat(carriers.stream(), next.carriers.stream()).toList());
        }
    }

    /** Loads the stored additions. */
    public Additions(CoreContext context, Targets targets) {
        this.context = context;
        this.targets = targets;
        context.store.containing(ContentCodec.additionSigns(), MAX_TARGETS).forEach(this::add);
    }

    /** Processes the new messages of the current step. */
    public void processStep() {
        catchUp();
        noticesSeen = 0;
        for (StoreWrite write : context.outbox.writes()) {
            if (write instanceof StoreWrite.FeedDropped dropped) {
                byTarget.values().forEach(all -> all.removeIf(given -> dropped.covers(given.id)));
            }
        }
    }

    /** Takes in the messages that the current step has brought so far. */
    public void catchUp() {
        List<Notice> notices = context.outbox.notices();
        while (noticesSeen < notices.size()) {
            if (notices.get(noticesSeen++) instanceof Notice.ItemAdded added) {
                add(added.item()).forEach(target -> context.outbox.notice(new Notice.MessageMarked(target)));
            }
        }
    }

    /** This author's deletions under these keys, each with its note. Their target need not be here. */
    public Map<MessageId, String> deletionsOf(List<String> keys, NodeId author) {
        Map<MessageId, String> found = new LinkedHashMap<>();
        keys.stream()
                .flatMap(key -> byTarget.getOrDefault(key, List.of()).stream())
                .filter(given -> given.content.kind() == Content.Kind.DELETION && given.author.equals(author))
                .forEach(given -> found.put(given.id, given.content.target().note()));
        return found;
    }

    /** The edits that name a message in this way, whether or not it is here. */
    public List<MessageId> editsOf(Content.Target name) {
        return byTarget.getOrDefault(name.key(), List.of()).stream()
                .filter(given -> given.content.isEdit())
                .map(Given::id)
                .toList();
    }

    /** Drops the words of an edit that is being erased. */
    public void forget(Message edit) {
        byTarget.computeIfPresent(edit.content().target().key(), (key, all) -> {
            all.removeIf(given -> given.id.equals(edit.id()));
            return all;
        });
    }

    /** Records the item if it is an addition, and returns the ids of its target. */
    private List<MessageId> add(ConversationItem item) {
        if (!(item instanceof Message message) || !message.content().isAddition() || message.isErased()) {
            return List.of();
        }
        Given next = Given.of(message);
        Content.Target target = next.content.target();
        List<Given> given = byTarget.computeIfAbsent(target.key(), missing -> new ArrayList<>());
        if (given.size() < MAX_PER_TARGET
                || (given.size() < 2 * MAX_PER_TARGET
                        && targets.of(message)
                                .filter(found -> found.author().equals(message.author()))
                                .isPresent())) {
            given.add(next);
        }
        if (byTarget.size() > MAX_TARGETS) {
            byTarget.remove(byTarget.keySet().iterator().next());
        }
        return targets.idsOf(target);
    }

    private Stream<Given> to(Message target) {
        if (byTarget.isEmpty()) {
            return Stream.empty();
        }
        Map<String, Given> once = new LinkedHashMap<>();
        targets.keysOf(target).stream()
                .flatMap(key -> byTarget.getOrDefault(key, List.of()).stream())
                .filter(given -> given.appliesTo(target) && isCertain(given))
                .forEach(given -> once.putIfAbsent(given.key, given));
        return once.values().stream();
    }

    private boolean isCertain(Given given) {
        return given.id instanceof MessageId.Direct
                || given.content.target().shortHash().isPresent()
                || context.message(given.id).flatMap(targets::of).isPresent();
    }

    /** A message's reactions: each emoji with its authors. Only reactions from the same conversation count. */
    public Map<String, Set<NodeId>> reactionsTo(Message target) {
        Map<String, Set<NodeId>> authors = new LinkedHashMap<>();
        to(target)
                .filter(given -> given.content.kind() == Content.Kind.REACTION)
                .forEach(given -> {
                    Set<NodeId> all = authors.computeIfAbsent(given.content.words(), emoji -> new TreeSet<>());
                    if (!all.remove(given.author)) {
                        all.add(given.author);
                    }
                });
        authors.values().removeIf(Set::isEmpty);
        return authors;
    }

    /** The author's edits of a message, oldest first; of a deleted message only the deletion. */
    public List<Change> changesOf(Message target) {
        if (target.content().isAddition()) {
            return List.of();
        }
        return isDeleted(target) ? List.of(new Change("", target.writtenAtMillis(), List.of())) : changes(to(target));
    }

    /** Whether its author has deleted the message. That is final, whatever edits follow. */
    public boolean isDeleted(Message target) {
        return target.isErased() || to(target).anyMatch(given -> given.content.kind() == Content.Kind.DELETION);
    }

    /** What the message says after its edits. */
    Content current(Message target) {
        return edited(target, changesOf(target));
    }

    /** What it would say if one of its edits had not come. */
    Content without(MessageId edit, Message target) {
        return edited(target, changes(to(target).filter(given -> !given.id.equals(edit))));
    }

    private static Content edited(Message target, List<Change> changes) {
        Content first = target.content();
        return changes.isEmpty()
                ? first
                : new Content(first.kind(), first.target(), changes.getLast().text());
    }

    private static List<Change> changes(Stream<Given> additions) {
        List<Change> changes = new ArrayList<>();
        additions
                .filter(given -> given.content.kind() != Content.Kind.REACTION)
                // A restored chat can use a number in a room twice.
                .sorted(Comparator.comparingLong(Given::order).thenComparingLong(Given::atMillis))
                .forEach(given -> {
                    Change next = new Change(given.content.words(), given.atMillis, List.of(given.id));
                    int last = changes.size() - 1;
                    if (given.content.kind() != Content.Kind.EDIT_CONTINUED) {
                        changes.add(next);
                    } else if (last >= 0 && changes.get(last).atMillis == next.atMillis) {
                        changes.set(last, changes.get(last).continuedBy(next));
                    }
                });
        return changes;
    }

    /**
     * Whether an item only changes another message, and so is not shown on its own. That message need not be here: an
     * addition from an earlier version quotes it, also to members who may not read it.
     */
    public boolean isAddition(ConversationItem item) {
        return item instanceof Message message
                && message.content().isAddition()
                && targets.of(message).map(Given.of(message)::appliesTo).orElse(true);
    }
}
