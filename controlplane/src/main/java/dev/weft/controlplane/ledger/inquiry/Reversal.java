package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.RulesLog.Item;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a version of the network's rules has only because it was edited from one that a cut or a demotion has
 * voided. Each version signs the whole text anew, so a line belongs to whoever last changed it. Only what the remaining
 * owners have signed decides which version follows which.
 */
public final class Reversal {
    private final LedgerCopy ledger;
    private final RulesLog log;
    private final List<Item> voided;

    /**
     * @param without the file as it would be without the voided versions
     * @param doubtful lines that may stem from those, where the history has a gap; they stay
     * @param revoked the name of the voided versions' signer
     * @param outdated the last entries of that signer's earlier versions. The cut can bring one back into force, where it
     *     would block all that was granted since. None if the history has a gap, since they may then hold a thief back.
     */
    public record Outcome(RuleFile file, RuleFile without, List<Line> doubtful, String revoked, List<Entry> outdated) {
        public boolean differs() {
            return !file.statements(NodeId::toString).equals(without.statements(NodeId::toString));
        }
    }

    private Reversal(LedgerCopy ledger) {
        this.ledger = ledger;
        this.log = new RulesLog(
                ledger, Objects.requireNonNullElse(ledger.view().owners().founder(), ledger.self()));
        this.voided = log.learnOf(ledger.uncounted().cutOff());
    }

    /**
     * The outcome for each of these versions that counts, and was signed while a voided one still did.
     *
     * @param ledger with the cut in force
     */
    public static Map<SignedRules, Outcome> of(LedgerCopy ledger, List<SignedRules> versions) {
        Set<Long> uncounted = Stream.concat(
                        ledger.uncounted().cutOff().stream(), ledger.uncounted().withoutRight().stream())
                .map(Entry::shortHash)
                .collect(Collectors.toSet());
        // Nearly always none names such an entry, and the history of the rules need not be read.
        List<SignedRules> naming = versions.stream()
                .filter(rules -> RulesText.edition(rules.text())
                        .filter(edition -> !Collections.disjoint(edition.replaces(), uncounted))
                        .isPresent())
                .toList();
        Map<SignedRules, Outcome> outcomes = new LinkedHashMap<>();
        if (!naming.isEmpty()) {
            Reversal reversal = new Reversal(ledger);
            naming.forEach(rules -> reversal.outcomeOf(rules).ifPresent(outcome -> outcomes.put(rules, outcome)));
        }
        return outcomes;
    }

    private Optional<Outcome> outcomeOf(SignedRules rules) {
        return log.items().stream()
                .filter(item -> item.version().last().ref().equals(rules.entry())
                        && !namedBy(item).isEmpty())
                .findFirst()
                .flatMap(item -> log.file(item).map(file -> new Blame(item).outcome(file)));
    }

    /** What to tell whoever makes the cut. */
    public static List<String> notes(Governance.Preview preview) {
        if (preview.before().uncounted().cutOff().size()
                >= preview.after().uncounted().cutOff().size()) {
            return List.of();
        }

        MemberNames names = new MemberNames(preview.before().view());
        List<String> notes = new ArrayList<>();
        of(preview.after(), preview.before().view().rules()).forEach((rules, outcome) -> {
            String subject = "the rules of " + names.label(rules.entry().author());
            if (outcome.differs()) {
                notes.add(subject + " carry on what " + outcome.revoked() + " changed after the cut (it "
                        + RulesLog.summary(outcome.without(), outcome.file(), names::label)
                        + "), so they are signed again without that");
            }
            if (!outcome.doubtful().isEmpty()) {
                notes.add("the history has a gap, so these lines in " + subject
                        + " stay, although they may stem from "
                        + outcome.revoked() + "; check them with 'weft rules edit': "
                        + outcome.doubtful().stream()
                                .map(line -> line.statement(names::label))
                                .collect(Collectors.joining("; ")));
            }
        });
        return notes;
    }

    private List<Item> namedBy(Item item) {
        return voided.stream().filter(each -> names(item, each)).toList();
    }

    private static boolean names(Item later, Item earlier) {
        return later.edition().replaces().contains(earlier.version().last().shortHash());
    }

    /** Each thing that a file says, with a tag line for each holder and one that only declares the tag. */
    private static Map<String, Line> statements(RuleFile file) {
        Map<String, Line> statements = new LinkedHashMap<>();
        for (Line line : file.lines()) {
            Tag tag = line.tag();
            (tag == null
                            ? Stream.of(line)
                            : Stream.concat(
                                    Stream.of(tagLine(tag.name(), List.of(), "")),
                                    tag.members().stream().map(holder -> tagLine(tag.name(), List.of(holder), ""))))
                    .forEach(each -> statements.put(each.statement(NodeId::toString), each));
        }
        statements.remove("");
        return statements;
    }

    private static Line tagLine(String tag, List<NodeId> holders, String comment) {
        return new Line(null, new Tag(tag, new TreeSet<>(holders)), null, comment);
    }

    /** The history of one version. What its signer kept from an earlier cut, knowing of it, is its own. */
    private final class Blame {
        private final Item newest;
        private final Set<NodeId> revoked;
        private final Map<String, Line> lines = new LinkedHashMap<>();
        private final Map<Item, Set<String>> signed = new HashMap<>();
        private final Map<Item, Set<String>> clean = new HashMap<>();
        private final Set<String> doubtful = new LinkedHashSet<>();
        private boolean hasMetGap;

        Blame(Item newest) {
            this.newest = newest;
            this.revoked = namedBy(newest).stream().map(Item::signer).collect(Collectors.toSet());
        }

        Outcome outcome(RuleFile file) {
            Set<String> wanted = clean(newest);
            List<Line> kept = new ArrayList<>();
            for (Line line : file.lines()) {
                Tag tag = line.tag();
                if (tag != null) {
                    kept.add(tagLine(
                            tag.name(),
                            tag.members().stream()
                                    .filter(holder -> wanted.contains(tagLine(tag.name(), List.of(holder), "")
                                            .statement(NodeId::toString)))
                                    .toList(),
                            line.comment()));
                } else if (line.statement(NodeId::toString).isEmpty()
                        || wanted.contains(line.statement(NodeId::toString))) {
                    kept.add(line);
                }
            }
            lines.forEach((statement, line) -> {
                if (wanted.contains(statement) && !signed(newest).contains(statement)) {
                    kept.add(line);
                }
            });
            return new Outcome(
                    file,
                    new RuleFile(kept),
                    statements(file).entrySet().stream()
                            .filter(each -> doubtful.contains(each.getKey())
                                    && each.getValue().name() == null)
                            .map(Map.Entry::getValue)
                            .toList(),
                    ledger.nameOf(Collections.min(revoked)),
                    hasMetGap ? List.of() : outdated());
        }

        private List<Entry> outdated() {
            List<Item> named = namedBy(newest);
            return log.items().stream()
                    .filter(earlier -> named.stream().anyMatch(later -> log.follows(later, earlier)))
                    .map(earlier -> earlier.version().last())
                    .toList();
        }

        private Set<String> signed(Item item) {
            return signed.computeIfAbsent(item, same -> {
                Map<String, Line> its = log.file(item).map(Reversal::statements).orElse(Map.of());
                its.forEach(lines::putIfAbsent);
                return its.keySet();
            });
        }

        private Set<String> clean(Item item) {
            if (!clean.containsKey(item)) {
                // Forged names of versions must not lead round in a circle.
                clean.put(item, signed(item));
                clean.put(item, withoutVoided(item));
            }
            return Objects.requireNonNull(clean.get(item));
        }

        private Set<String> withoutVoided(Item item) {
            Set<String> own = signed(item);
            List<Item> named = namedBy(item).stream()
                    .filter(each -> revoked.contains(each.signer()))
                    .toList();
            if (named.isEmpty()) {
                return own;
            }
            List<Item> bases = log.latest(log.knownTo(item));
            List<Item> sources = named.stream()
                    .filter(each -> bases.stream().noneMatch(base -> names(base, each)))
                    .toList();
            if (!sources.isEmpty() && hasGap(item, bases)) {
                hasMetGap = true;
                sources.forEach(source -> doubtful.addAll(signed(source)));
                bases.forEach(base -> doubtful.removeAll(clean(base)));
                return own;
            }
            // What the signer had before its eyes. Whatever differs from all of these is its own change.
            List<Item> edited = Stream.concat(bases.stream(), sources.stream())
                    .filter(each -> sources.stream().noneMatch(later -> !later.isTrial() && names(later, each)))
                    .toList();
            Set<String> all = new HashSet<>(own);
            bases.forEach(base -> all.addAll(clean(base)));
            all.removeIf(statement -> {
                boolean has = own.contains(statement);
                List<Item> agreeing = bases.stream()
                        .filter(base -> signed(base).contains(statement) == has)
                        .toList();
                // What a trial lacked is no reason to bring a line back.
                boolean isTakenOver = edited.stream()
                        .anyMatch(each -> signed(each).contains(statement) == has && (has || !each.isTrial()));
                boolean stands = !isTakenOver
                        || (agreeing.isEmpty() ? bases : agreeing)
                                .stream().anyMatch(base -> clean(base).contains(statement) == has);
                return has != stands;
            });
            return all;
        }

        /** Whether a version that is no longer held may lie between the bases and this one. */
        private boolean hasGap(Item item, List<Item> bases) {
            Set<Integer> held = Stream.concat(log.items().stream(), voided.stream())
                    .map(each -> each.edition().version())
                    .collect(Collectors.toSet());
            int first = bases.stream()
                    .mapToInt(base -> base.edition().version())
                    .max()
                    .orElse(0);
            return !log.isPlaced(item)
                    || !IntStream.range(first + 1, item.edition().version()).allMatch(held::contains)
                    // The founder's first versions have no numbers.
                    || (bases.isEmpty() && isPruned(ledger.view().owners().founder()));
        }

        private boolean isPruned(@Nullable NodeId author) {
            List<Entry> feed = ledger.entries().stream()
                    .filter(entry -> entry.author().equals(author))
                    .toList();
            return !feed.isEmpty() && feed.get(feed.size() - 1).sequence() > feed.size();
        }
    }
}
