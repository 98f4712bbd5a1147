package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.FactKind;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An entry that states a fact or removes it.
 *
 * @param namings the entries of its author that say what it replaces
 */
public record Statement(Entry entry, Stated stated, Map<Entry, Superseding> namings) {
    /** The order among statements that {@link #replacesAll replace all}: the greatest is in force. */
    static final Comparator<Statement> ORDER = Comparator.comparingLong(
                    (Statement statement) -> statement.stated().version())
            .thenComparing(statement -> statement.stated().isRemoval())
            .thenComparingLong(statement -> statement.entry().time())
            .thenComparingLong(statement -> statement.entry().shortHash());

    public NodeId author() {
        return entry.author();
    }

    /** Whether it names nothing, and replaces all that precede it: a passing fact, or one from before version 0.5. */
    boolean replacesAll() {
        return stated.version() % Stated.VERSION_STEP != 0;
    }

    boolean isMerge() {
        return namings.values().stream().anyMatch(Superseding::isMerge);
    }

    /** The hashes in its {@link #namings}. */
    Stream<Long> named() {
        return namings.values().stream().flatMap(naming -> naming.replaced().stream());
    }

    /** Rule 17. What it puts in force; no fields for a removal that an owner has decided. */
    Map<String, String> fields() {
        // Version 0.5 repeats the outcome of a conflict about a name as a removal.
        return stated.isRemoval() && isMerge() ? FactKind.of(stated).closed(Map.of(), Map.of()) : stated.fields();
    }

    /** Whether this statement was signed in place of the other one (rule 16). */
    public boolean replaces(Statement other) {
        return replacesAll()
                ? ORDER.compare(this, other) > 0
                : !entry.equals(other.entry)
                        && stated.version() >= other.stated.version()
                        && named().anyMatch(hash -> hash == other.entry.shortHash());
    }
}
