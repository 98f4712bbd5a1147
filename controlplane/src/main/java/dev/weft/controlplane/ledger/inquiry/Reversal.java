package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.RulesLog.Item;
import dev.weft.controlplane.rules.Default;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rule;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds what a version of the network's rules has only because it was edited from one that a cut or a demotion has
 * voided, or that a stolen console session has decided. Each version signs the whole text anew, so a line belongs to
 * whoever last changed it. Only what the remaining owners have signed decides which version follows which.
 */
public final class Reversal {
    private final LedgerCopy ledger;
    private final RulesLog log;
    private final List<Item> voided;
    private final NodeId author;
    private final Predicate<Item> isDisowned;
    private final Map<NodeId, Member> usurped;

    /**
     * @param without the file as it would be without the voided versions
     * @param doubtful lines that may stem from those, where the history has a gap; they stay
     * @param revoked the name of the voided versions' signer
     * @param outdated the last entries of that signer's earlier versions. The cut can bring one back into force, where
     *     it would block all that was granted since. None if the history has a gap, since they may then hold a thief
     *     back.
     */
    public record Outcome(RuleFile file, RuleFile without, List<Line> doubtful, String revoked, List<Entry> outdated) {
        public boolean differs() {
            return !file.statements(NodeId::toString).equals(without.statements(NodeId::toString));
        }
    }

    private Reversal(LedgerCopy ledger, NodeId author, Predicate<Entry> disowned) {
        this.ledger = ledger;
        this.author = author;
        this.isDisowned = item -> disowned.test(item.version().last());
        this.log = new RulesLog(ledger, author);
        this.voided = new ArrayList<>(log.learnOf(ledger.uncounted().cutOff()));
        this.usurped = usurped(ledger);
    }

    /** The members that are back, by the void machines that a thief had put in their places. */
    private static Map<NodeId, Member> usurped(LedgerCopy ledger) {
        Map<NodeId, NodeId> predecessors = new HashMap<>();
        Stream.of(ledger.uncounted().cutOff(), ledger.entries())
                .flatMap(entries -> EventCodec.all(entries, Event.TermsMet.class))
                .filter(met -> met.replaces() != null && ledger.outcasts().containsKey(met.invitee()))
                .forEach(met -> predecessors.put(met.invitee(), met.replaces()));
        Map<NodeId, Member> usurped = new HashMap<>();
        predecessors.forEach((usurper, former) -> Stream.iterate(former, Objects::nonNull, predecessors::get)
                // Forged entries could lead round in a circle.
                .limit(predecessors.size())
                .flatMap(node -> ledger.view().member(node).stream())
                .filter(MemberNames::isCurrent)
                .forEach(member -> usurped.put(usurper, member)));
        return usurped;
    }

    /**
     * What an author's permanent rules would be if some versions that still count had never been signed. All outcomes
     * are meant to apply together; a disowned version has one for each honest version that takes its place.
     *
     * @param author the founder for the network's rules
     * @param disowned given the last entry of a version
     */
    public static List<Outcome> without(LedgerCopy ledger, NodeId author, Predicate<Entry> disowned) {
        Reversal reversal = new Reversal(ledger, author, disowned);
        reversal.recallOtherBranches();
        return ledger.view().rules().stream()
                .filter(rules -> rules.author().equals(author) && !rules.isTrial())
                .flatMap(rules -> reversal.itemsOf(rules).limit(1))
                .flatMap(item ->
                        reversal.isDisowned.test(item) ? reversal.inPlaceOf(item) : reversal.outcomeOf(item).stream())
                .toList();
    }

    /**
     * A cut keeps only one branch of a restored owner's feed. A version on the other that somebody has built on is
     * still the one to go back to, or all that it had closed would stay open.
     */
    private void recallOtherBranches() {
        List<Item> builtOn = voided.stream()
                .filter(item -> !isDisowned.test(item) && log.items().stream().anyMatch(later -> names(later, item)))
                .filter(item -> ledger.feedOf(item.signer()).stream()
                        .anyMatch(
                                kept -> kept.sequence() == item.version().last().sequence()))
                .toList();
        voided.removeAll(builtOn);
        log.list(builtOn);
    }

    /** The texts that a cut would bring back into force, if their signers had not been demoted before it. */
    public static List<String> lapsed(LedgerCopy ledger) {
        Set<NodeId> signers = RulesLog.upheldBeyondCut(ledger);
        NodeId founder = ledger.view().owners().founder();
        if (signers.isEmpty() || founder == null) {
            return List.of();
        }
        RulesLog log = new Reversal(ledger, founder, entry -> false).log;
        return log.latest(log.items()).stream()
                .filter(item -> signers.contains(item.signer()) && isLapsed(item, ledger))
                .flatMap(item -> item.version().text().stream())
                .toList();
    }

    private static boolean isLapsed(Item item, LedgerCopy ledger) {
        return ledger.uncounted().withoutRight().contains(item.version().last());
    }

    private Stream<Outcome> inPlaceOf(Item disowned) {
        RuleFile file = log.file(disowned).orElseGet(() -> RuleFile.parseSigned("deny all to all"));
        String signer = ledger.nameOf(disowned.signer());
        // A text that lapsed with a cut was signed again then.
        Set<NodeId> repeated = RulesLog.upheldBeyondCut(ledger);
        List<Item> honest = log.latest(log.items().stream()
                .filter(item -> !isDisowned.test(item) && !(repeated.contains(item.signer()) && isLapsed(item, ledger)))
                .toList());
        List<Outcome> outcomes = new ArrayList<>();
        honest.stream()
                .flatMap(item -> outcomeOf(item).stream())
                .forEach(its -> outcomes.add(new Outcome(file, its.without(), its.doubtful(), signer, List.of())));
        if (outcomes.size() < honest.size() || hasGap(disowned, honest)) {
            // A version that is lost may have closed something, and this one is all that is left of it.
            List<Line> doubtful = statements(file).values().stream()
                    .filter(Reversal::isWorthChecking)
                    .toList();
            outcomes.add(new Outcome(file, file, doubtful, signer, List.of()));
        } else if (honest.isEmpty()) {
            outcomes.add(new Outcome(file, new RuleFile(List.of()), List.of(), signer, List.of()));
        }
        return outcomes.stream();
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
        Set<NodeId> usurpers = usurped(ledger).keySet();
        // Nearly always none names such an entry, and the history of the rules need not be read.
        List<SignedRules> naming = versions.stream()
                .filter(rules -> RulesText.edition(rules.text())
                                .filter(edition -> !Collections.disjoint(edition.replaces(), uncounted))
                                .isPresent()
                        || usurpers.stream().map(NodeId::toString).anyMatch(rules.text()::contains))
                .toList();
        Map<SignedRules, Outcome> outcomes = new LinkedHashMap<>();
        if (!naming.isEmpty()) {
            NodeId founder = Objects.requireNonNullElse(ledger.view().owners().founder(), ledger.self());
            Reversal reversal = new Reversal(ledger, founder, entry -> false);
            naming.forEach(rules -> reversal.itemsOf(rules)
                    .findFirst()
                    .flatMap(reversal::outcomeOf)
                    .ifPresent(outcome -> outcomes.put(rules, outcome)));
        }
        return outcomes;
    }

    /** The branches of a fork share their numbers, so the one whose text fits comes first. */
    private Stream<Item> itemsOf(SignedRules rules) {
        return log.items().stream()
                .filter(item -> item.version().last().ref().equals(rules.entry()))
                .sorted(Comparator.comparing(item -> !item.version().text().equals(Optional.of(rules.text()))));
    }

    private Optional<Outcome> outcomeOf(Item item) {
        return log.file(item).map(file -> new Blame(item).outcome(file));
    }

    /** Where the signer knew a usurper by a member's name, it meant that member. */
    private RuleFile withoutUsurpers(RuleFile file) {
        Map<NodeId, NodeId> meant = new HashMap<>();
        file.lines().stream().flatMap(line -> Stream.ofNullable(line.name())).forEach(known -> {
            Member member = usurped.get(known.member());
            if (member != null && member.name().equals(known.name())) {
                meant.put(known.member(), member.id());
            }
        });
        return meant.isEmpty()
                ? file
                : RuleFile.parseSigned(
                        file.write(id -> meant.getOrDefault(id, id).toString()));
    }

    /** What to tell whoever makes the cut. */
    @SuppressWarnings("MixedMutabilityReturnType")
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
                notes.add(subject + " carry on what " + outcome.revoked() + " changed after the cutoff (it "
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

    private static boolean isWorthChecking(Line line) {
        return line.name() == null && line.byDefault() != Default.UNSAID;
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
            for (Line line : withoutUsurpers(file).lines()) {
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
            if (!wanted.equals(signed(newest))) {
                kept.addAll(stillNamesakes(new RuleFile(kept)));
            }
            // If the default came with a voided line, the remaining allow lines would have brought their own.
            Default implied = file.byDefault().filter(Default.UNSAID::equals).orElse(Default.DENY);
            return new Outcome(
                    file,
                    new RuleFile(kept).orByDefault(implied),
                    statements(file).entrySet().stream()
                            .filter(each -> doubtful.contains(each.getKey()) && isWorthChecking(each.getValue()))
                            .map(Map.Entry::getValue)
                            .toList(),
                    culprit(),
                    hasMetGap ? List.of() : outdated());
        }

        /**
         * Naming a namesake frees it from the other machine's restrictions, and the voided changes may have hidden that
         * from the signer. A second recorded name keeps it a namesake, also on version 0.8.
         */
        private List<Line> stillNamesakes(RuleFile file) {
            List<Item> untouched = log.knownTo(newest).stream()
                    .filter(item -> !isDisowned.test(item) && clean(item).equals(signed(item)))
                    .toList();
            Set<NodeId> before = log.latest(untouched).stream()
                    .flatMap(item -> log.file(item).stream())
                    .flatMap(earlier -> earlier.members().stream())
                    .collect(Collectors.toSet());
            Map<Boolean, List<RuleFile.Name>> byAge = file.lines().stream()
                    .flatMap(line -> Stream.ofNullable(line.name()))
                    .collect(Collectors.partitioningBy(name -> before.contains(name.member())));
            Set<String> taken = byAge.getOrDefault(true, List.of()).stream()
                    .map(RuleFile.Name::name)
                    .collect(Collectors.toSet());
            return byAge.getOrDefault(false, List.of()).stream()
                    .filter(name -> taken.contains(name.name()))
                    .map(name -> new Line(
                            null,
                            null,
                            new RuleFile.Name(name.member(), name.member().shortText()),
                            ""))
                    .filter(line -> !file.lines().contains(line))
                    .toList();
        }

        /** The machines that a thief has let in are void, and have no names any more. */
        private String culprit() {
            return Stream.concat(
                            revoked.stream().sorted(), usurped.keySet().stream().sorted())
                    .map(node -> Optional.ofNullable(ledger.outcasts().get(node))
                            .flatMap(cause -> EventCodec.decode(cause, Event.Revoked.class))
                            .map(Event.Revoked::target)
                            .orElse(node))
                    .findFirst()
                    .map(ledger::nameOf)
                    .orElseGet(() -> ledger.nameOf(newest.signer()));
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
                Map<String, Line> its = log.file(item)
                        .map(Reversal.this::withoutUsurpers)
                        .map(Reversal::statements)
                        .orElse(Map.of());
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
            List<Item> known = log.knownTo(item);
            List<Item> named = Stream.concat(
                            namedBy(item).stream().filter(each -> revoked.contains(each.signer())),
                            known.stream().filter(isDisowned))
                    .toList();
            if (named.isEmpty()) {
                return own;
            }
            List<Item> bases =
                    log.latest(known.stream().filter(isDisowned.negate()).toList());
            List<Item> sources = named.stream()
                    .filter(each -> bases.stream()
                            .noneMatch(base -> isDisowned.test(each) ? log.knows(base, each) : names(base, each)))
                    .toList();
            if (!sources.isEmpty() && hasGap(item, bases)) {
                hasMetGap = true;
                sources.forEach(source -> doubtful.addAll(signed(source)));
                bases.forEach(base -> doubtful.removeAll(clean(base)));
                return own;
            }
            // What the signer had before its eyes. Whatever differs from all of these is its own change.
            List<Item> edited = Stream.concat(bases.stream(), sources.stream())
                    .filter(each -> sources.stream()
                            .noneMatch(later -> !later.isTrial()
                                    && (names(later, each) || (isDisowned.test(later) && log.follows(later, each)))))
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
            // An undo brings a voided line back with all the others, also while a tag hides what it opens.
            Stream.concat(
                            known.stream(),
                            voided.stream()
                                    .filter(each -> named.stream()
                                            .anyMatch(last -> last.equals(each) || log.follows(last, each))))
                    .filter(earlier -> signed(earlier).equals(own))
                    .findFirst()
                    .map(earlier -> known.contains(earlier) && !isDisowned.test(earlier) ? List.of(earlier) : bases)
                    .ifPresent(vouching -> all.removeIf(statement -> allows(statement)
                            && vouching.stream().noneMatch(each -> clean(each).contains(statement))));
            return all;
        }

        private boolean allows(String statement) {
            Rule rule = Objects.requireNonNull(lines.get(statement)).rule();
            return rule != null && rule.allows();
        }
    }

    /** Whether a version that is no longer held may lie between the bases and this one. */
    private boolean hasGap(Item item, List<Item> bases) {
        Set<Integer> held = Stream.concat(log.items().stream(), voided.stream())
                .map(each -> each.edition().version())
                .collect(Collectors.toSet());
        int first =
                bases.stream().mapToInt(base -> base.edition().version()).max().orElse(0);
        return !log.isPlaced(item)
                || !IntStream.range(first + 1, item.edition().version()).allMatch(held::contains)
                // The founder's first versions, and a member's own, have no numbers.
                || (bases.isEmpty() && isPruned());
    }

    private boolean isPruned() {
        List<Entry> feed = ledger.feedOf(author);
        return !feed.isEmpty() && feed.getLast().sequence() > feed.size();
    }
}
