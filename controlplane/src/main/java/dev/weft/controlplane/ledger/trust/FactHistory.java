package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The statements about one key. Those that no other replaces are its <i>heads</i>. Several heads were signed without
 * knowledge of each other, and meet as {@link FactKind#stricter} says.
 */
public final class FactHistory {
    private static final int MAX_NAMED_EARLIER = 16;

    static final FactHistory NONE = new FactHistory(new Slot("", "", null), List.of());

    private final Slot slot;
    private final List<Statement> newestFirst;
    private final List<Statement> heads;
    private final Map<String, String> fields;

    FactHistory(Slot slot, List<Statement> statements) {
        this.slot = slot;
        this.newestFirst =
                statements.stream().sorted(Statement.ORDER.reversed()).toList();
        this.heads = findHeads();
        this.fields =
                heads.stream().map(Statement::fields).reduce(this::stricter).orElse(Map.of());
    }

    /** Rule 16. Applies {@link Statement#replaces} in one pass, since a key may have thousands of statements. */
    private List<Statement> findHeads() {
        Map<Long, Long> namedAtVersion = new HashMap<>();
        List<Statement> candidates = new ArrayList<>();
        for (Statement statement : newestFirst) {
            candidates.add(statement);
            if (statement.replacesAll()) {
                break;
            }
            statement
                    .named()
                    .filter(hash -> hash != statement.entry().shortHash())
                    .forEach(hash ->
                            namedAtVersion.putIfAbsent(hash, statement.stated().version()));
        }
        return candidates.stream()
                .filter(statement ->
                        namedAtVersion.getOrDefault(statement.entry().shortHash(), 0L)
                                < statement.stated().version())
                .toList();
    }

    /** Rule 17. Where two values of this fact meet. It needs a statement, which tells the topic. */
    private Map<String, String> stricter(Map<String, String> one, Map<String, String> other) {
        return FactKind.of(newestFirst.get(0).stated()).stricter(slot.key(), one, other);
    }

    public Slot slot() {
        return slot;
    }

    public String key() {
        return slot.key();
    }

    /** The fields in force; none if there is no such fact. */
    public Map<String, String> fields() {
        return fields;
    }

    /** The newest first. */
    public List<Statement> heads() {
        return heads;
    }

    /** The newest head. There is one, unless nothing was ever stated. */
    public Statement newest() {
        return heads.getFirst();
    }

    /** The newest first. */
    public List<Statement> statements() {
        return newestFirst;
    }

    /** Whether statements that did not know of each other differ, or did until one was signed for their outcome. */
    public boolean isConflict() {
        return heads.stream()
                .anyMatch(head -> head.isMerge() || !head.stated().fields().equals(fields));
    }

    /** The version for the next statement. */
    public long nextVersion() {
        return Stated.versionAfter(
                newestFirst.isEmpty() ? 0 : newestFirst.get(0).stated().version());
    }

    /** The same for a statement that replaces all earlier ones without naming them. */
    public long nextPassingVersion() {
        long next = newestFirst.isEmpty() ? 1 : newestFirst.get(0).stated().version() + 1;
        return next % Stated.VERSION_STEP == 0 ? next + 1 : next;
    }

    /** The hashes that the next statement names. The heads alone would do, if none could lose its force. */
    public List<Long> toName() {
        Set<NodeId> authors = new HashSet<>();
        return Stream.of(
                        heads.stream(),
                        newestFirst.stream().filter(statement -> authors.add(statement.author())),
                        newestFirst.stream().limit(MAX_NAMED_EARLIER))
                .flatMap(some -> some)
                .map(statement -> statement.entry().shortHash())
                .distinct()
                .limit(Event.Superseding.MAX_REPLACED)
                .toList();
    }

    /** The author's statements on which the outcome rests: its heads, and what keeps those of others replaced. */
    Stream<Entry> restingOn(NodeId author) {
        List<Statement> own = newestFirst.stream()
                .filter(statement -> statement.author().equals(author))
                .toList();
        Stream<Statement> replacing = newestFirst.stream()
                .filter(older -> !own.isEmpty() && !older.author().equals(author) && !heads.contains(older))
                .filter(older -> newestFirst.stream()
                        .noneMatch(later -> !later.author().equals(author) && later.replaces(older)))
                .flatMap(older ->
                        own.stream().filter(later -> later.replaces(older)).limit(1));
        return Stream.concat(
                        heads.stream()
                                .filter(head -> head.author().equals(author))
                                .filter(head -> !head.fields().isEmpty() || heads.size() > 1),
                        replacing)
                .map(Statement::entry);
    }
}
