package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final Peers peers;
    /** By the target's reference, because its author may not be known yet. */
    private final Map<String, List<Given>> byTarget = new LinkedHashMap<>();

    /** @param order among its author's additions to one message */
    private record Given(MessageId id, NodeId author, Scope with, long atMillis, Content content, long order) {
        static Given of(Message message) {
            // An edit in a room has the hybrid time of its target, so only the numbers tell which came last.
            long order = message instanceof ConversationItem.Direct direct
                            && direct.message().isToRoom()
                    ? direct.message().number()
                    : message.position().time();
            return new Given(
                    message.id(),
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
    public Additions(CoreContext context, Peers peers) {
        this.context = context;
        this.peers = peers;
        context.store.containing(ContentCodec.additionSigns(), MAX_TARGETS).forEach(this::add);
    }

    /** Processes the new messages of the current step. */
    public void processStep() {
        for (Notice notice : List.copyOf(context.outbox.notices())) {
            if (notice instanceof Notice.ItemAdded added) {
                add(added.item()).ifPresent(target -> context.outbox.notice(new Notice.MessageMarked(target)));
            }
        }
        for (StoreWrite write : context.outbox.writes()) {
            if (write instanceof StoreWrite.FeedDropped dropped) {
                byTarget.values()
                        .forEach(all -> all.removeIf(given -> given.id instanceof MessageId.Group group
                                && group.author().equals(dropped.author())
                                && group.sequence() < dropped.base()));
            }
        }
    }

    /** Records the item if it is an addition, and returns its target. */
    private Optional<MessageId> add(ConversationItem item) {
        if (!(item instanceof Message message) || !message.content().isAddition()) {
            return Optional.empty();
        }
        Given next = Given.of(message);
        Content.Target target = next.content.target();
        List<Given> given = byTarget.computeIfAbsent(target.reference(), missing -> new ArrayList<>());
        if (given.size() < MAX_PER_TARGET
                || (given.size() < 2 * MAX_PER_TARGET
                        && find(target)
                                .filter(found -> found.author().equals(message.author()))
                                .isPresent())) {
            given.add(next);
        }
        if (byTarget.size() > MAX_TARGETS) {
            byTarget.remove(byTarget.keySet().iterator().next());
        }
        return idOf(target);
    }

    /** The message that an operation names, if it is stored here. */
    public Optional<Message> find(Content.Target target) {
        return idOf(target).flatMap(context.store::item).map(Message.class::cast);
    }

    private Optional<MessageId> idOf(Content.Target target) {
        String reference = target.reference();
        int slash = reference.indexOf('/');
        return slash < 0
                ? Optional.of(MessageId.parse(reference))
                : author(reference.substring(0, slash))
                        .map(author -> new MessageId.Group(author, Long.parseLong(reference.substring(slash + 1))));
    }

    private Optional<NodeId> author(String shortId) {
        return Stream.concat(Stream.of(context.self), peers.all().stream().map(StoreWrite.PeerKnown::chatId))
                .filter(chatId -> chatId.shortText().equals(shortId))
                .findFirst();
    }

    private Stream<Given> to(Message target) {
        return byTarget.getOrDefault(target.id().shortText(), List.of()).stream()
                .filter(given -> given.appliesTo(target));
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

    /** The author's edits and deletions of a message, oldest first. */
    public List<Change> changesOf(Message target) {
        List<Change> changes = new ArrayList<>();
        to(target)
                .filter(given -> given.content.kind() != Content.Kind.REACTION)
                .sorted(Comparator.comparingLong(Given::order))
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
                && find(message.content().target())
                        .map(Given.of(message)::appliesTo)
                        .orElse(true);
    }
}
