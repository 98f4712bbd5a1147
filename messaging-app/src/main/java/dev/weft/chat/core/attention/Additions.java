package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Addition;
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
    private final Map<MessageId, List<Given>> byTarget = new LinkedHashMap<>();

    private record Given(MessageId id, Scope with, Position position, Addition addition) {
        boolean isBy(NodeId author) {
            return position.author().equals(author);
        }
    }

    /**
     * An author's edit or deletion of a message.
     *
     * @param text empty for a deletion
     * @param time hybrid time
     */
    public record Change(String text, long time) {}

    /** Loads the stored additions. */
    public Additions(CoreContext context, Peers peers) {
        this.context = context;
        this.peers = peers;
        List<String> lines = Addition.beginnings().stream()
                .map(beginning -> "\n" + beginning)
                .toList();
        context.store.containing(lines, MAX_TARGETS).forEach(this::add);
    }

    /** Processes the new messages of the current step. */
    public void look() {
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
        Optional<MessageId> target = targetOf(item);
        target.ifPresent(id -> {
            List<Given> given = byTarget.computeIfAbsent(id, missing -> new ArrayList<>());
            Given next = new Given(
                    idOf(item),
                    Scope.of(item),
                    item.position(),
                    Addition.in(textOf(item)).orElseThrow());
            if (given.size() < MAX_PER_TARGET || (given.size() < 2 * MAX_PER_TARGET && isByAuthorOf(id, next))) {
                given.add(next);
            }
            if (byTarget.size() > MAX_TARGETS) {
                byTarget.remove(byTarget.keySet().iterator().next());
            }
        });
        return target;
    }

    private boolean isByAuthorOf(MessageId target, Given given) {
        return context.store
                .item(target)
                .filter(message -> given.isBy(message.position().author()))
                .isPresent();
    }

    private Optional<MessageId> targetOf(ConversationItem item) {
        return Addition.in(textOf(item)).flatMap(addition -> {
            String reference = addition.reference();
            int slash = reference.indexOf('/');
            return slash < 0
                    ? Optional.of(MessageId.parse(reference))
                    : author(reference.substring(0, slash))
                            .map(author -> new MessageId.Group(author, Long.parseLong(reference.substring(slash + 1))));
        });
    }

    private Optional<NodeId> author(String shortId) {
        return Stream.concat(Stream.of(context.self), peers.all().stream().map(StoreWrite.PeerKnown::chatId))
                .filter(chatId -> chatId.shortText().equals(shortId))
                .findFirst();
    }

    private static String textOf(ConversationItem item) {
        if (item instanceof ConversationItem.Group group) {
            return group.text();
        }
        return item instanceof ConversationItem.Direct direct ? direct.message().text() : "";
    }

    private static MessageId idOf(ConversationItem item) {
        return item instanceof ConversationItem.Group group
                ? group.id()
                : ((ConversationItem.Direct) item).message().id();
    }

    /** A message's reactions: each emoji with its authors. Only reactions from the same conversation count. */
    public Map<String, Set<NodeId>> reactionsTo(ConversationItem item) {
        Map<String, Set<NodeId>> authors = new LinkedHashMap<>();
        for (Given given : byTarget.getOrDefault(idOf(item), List.of())) {
            if (given.with.equals(Scope.of(item)) && given.addition.kind() == Addition.Kind.REACTION) {
                Set<NodeId> all = authors.computeIfAbsent(given.addition.value(), emoji -> new TreeSet<>());
                if (!all.remove(given.position.author())) {
                    all.add(given.position.author());
                }
            }
        }
        authors.values().removeIf(Set::isEmpty);
        return authors;
    }

    /** The author's edits and deletions of a message, oldest first. */
    public List<Change> changesOf(ConversationItem item) {
        return byTarget.getOrDefault(idOf(item), List.of()).stream()
                .filter(given -> given.with.equals(Scope.of(item))
                        && given.addition.kind() != Addition.Kind.REACTION
                        && given.isBy(item.position().author()))
                .sorted(Comparator.comparing(Given::position))
                .map(given -> new Change(given.addition.value(), given.position.time()))
                .toList();
    }

    /** Whether a message is only an addition to a stored message, and so need not be shown on its own. */
    public boolean isOne(ConversationItem item) {
        return targetOf(item)
                .flatMap(context.store::item)
                .filter(target -> Scope.of(target).equals(Scope.of(item))
                        && (target.position().author().equals(item.position().author())
                                || Addition.in(textOf(item)).orElseThrow().kind() == Addition.Kind.REACTION))
                .isPresent();
    }
}
