package dev.weft.controlplane.account;

import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.inquiry.LedgerPage;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.KnownNames;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The newest lines that fit a filter. Its cost does not depend on the ledger.
 *
 * @param lines the oldest first
 * @param hasEarlier whether more fit
 */
public record JournalPage(List<JournalLine> lines, boolean hasEarlier) {
    /**
     * Of the filter, it heeds the name, the topics, the times and the routine. The page ends below the number
     * {@code before}.
     */
    public static JournalPage of(
            List<JournalLine> journal, View view, LedgerPage.Filter filter, long before, int limit) {
        String about = filter.about();
        Set<String> wanted = about == null ? Set.of() : called(about, journal, view);
        Instant since = Objects.requireNonNullElse(filter.since(), Instant.MIN);
        Instant until = Objects.requireNonNullElse(filter.until(), Instant.MAX);
        Deque<JournalLine> page = new ArrayDeque<>();
        for (int i = journal.size() - 1; i >= 0; i--) {
            JournalLine line = journal.get(i);
            if (line.number() < before
                    && !line.text().isEmpty()
                    && (filter.withRoutine() || !line.isRoutine())
                    && (filter.topics().isEmpty() || !Collections.disjoint(filter.topics(), line.topics()))
                    && !line.time().isBefore(since)
                    && !line.time().isAfter(until)
                    && (about == null || line.concerns(wanted))) {
                if (page.size() == limit) {
                    return new JournalPage(List.copyOf(page), true);
                }
                page.addFirst(line);
            }
        }
        return new JournalPage(List.copyOf(page), false);
    }

    /** The word itself, and the ids of all who have or had that name. */
    private static Set<String> called(String typed, List<JournalLine> journal, View view) {
        String word = KnownNames.in(view).label(typed).replaceFirst("\\..*", "");
        Set<String> words = new HashSet<>(Set.of(word));
        Guest.withMembers(view).stream()
                .filter(node -> List.of(
                                node.name(),
                                node.id().shortText(),
                                node.name() + "-" + node.id().shortText())
                        .contains(word))
                .forEach(node -> words.add(node.id().toString()));
        journal.stream()
                .filter(line -> line.name().equals(word))
                .forEach(line -> words.add(line.subject().toString()));
        return words;
    }
}
