package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.FactKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The statements about one key. Those that no other replaces are its <i>heads</i>. Several heads were signed without
 * knowledge of each other, and meet as {@link FactKind#stricter} says.
 */
public final class FactHistory {
    static final FactHistory NONE = new FactHistory("", List.of());

    private final String key;
    private final List<Statement> newestFirst;
    private final List<Statement> heads;
    private final Map<String, String> fields;

    FactHistory(String key, List<Statement> statements) {
        this.key = key;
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
            if (statement.isByOlderAgent()) {
                break;
            }
            statement.namings().values().stream()
                    .flatMap(naming -> naming.replaced().stream())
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
        return FactKind.of(newestFirst.get(0).stated()).stricter(key, one, other);
    }

    public String key() {
        return key;
    }

    /** The fields in force; none if there is no such fact. */
    public Map<String, String> fields() {
        return fields;
    }

    /** The newest first. */
    public List<Statement> heads() {
        return heads;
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

    /**
     * The author's entries on which the outcome rests. A replaced statement would return if it outlasted all that
     * replace it. Other authors release theirs when they please, so an author relies only on its own.
     *
     * @param lasts whether an entry of the author will go on counting even if its next checkpoint omits it
     */
    Set<Entry> restingOn(NodeId author, Predicate<Entry> lasts) {
        List<Statement> own = newestFirst.stream()
                .filter(statement -> statement.author().equals(author))
                .toList();
        Set<Entry> kept = new HashSet<>();
        for (Statement head : heads) {
            if (head.author().equals(author) && (!head.fields().isEmpty() || heads.size() > 1)) {
                kept.add(head.entry());
                kept.addAll(head.isMerge() ? head.namings().keySet() : Set.of());
            }
        }
        Deque<Statement> outlasting = new ArrayDeque<>();
        newestFirst.stream()
                .filter(statement -> !statement.author().equals(author) || lasts.test(statement.entry()))
                .forEach(outlasting::add);
        while (!own.isEmpty() && !outlasting.isEmpty()) {
            Statement older = outlasting.poll();
            own.stream()
                    .filter(statement -> statement.replaces(older))
                    .findFirst()
                    .ifPresent(replacer -> {
                        kept.addAll(replacer.namings().keySet());
                        if (kept.add(replacer.entry())) {
                            outlasting.add(replacer);
                        }
                    });
        }
        return kept;
    }
}
