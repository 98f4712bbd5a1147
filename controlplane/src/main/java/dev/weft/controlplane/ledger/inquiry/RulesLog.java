package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.View;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.RulesVersion;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.Replacements;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The versions of one set of rules that a ledger still holds, and which of them was signed in knowledge of which. */
public final class RulesLog {
    /** The name of the version before any rules were signed. */
    public static final String NONE = "none";

    /** Ends the name of a trial, which can thus be recognized when the ledger no longer holds it. */
    public static final String TRIAL = "-trial";

    /** How many of one signer's versions are looked at. */
    public static final int MAX_PER_SIGNER = 101;

    /** A version is compared with the one after it, and then with the one before it. */
    private static final int MAX_PARSED = 3;

    private final Map<Entry, Optional<RuleFile>> parsed = new LruMap<>(MAX_PARSED);

    private static final int NAME_BYTES = 4;

    private static final Comparator<Item> NEWEST_FIRST = Comparator.comparingInt(
                    (Item item) -> item.edition().version())
            .thenComparing(Item::since)
            .thenComparingLong(Item::number)
            .reversed();

    private final View view;
    private final List<Item> items = new ArrayList<>();
    private final List<RulesVersion> withoutRight = new ArrayList<>();
    private final Map<Long, Item> byHash = new HashMap<>();
    private final Map<NodeId, Long> forkedAt = new HashMap<>();

    /** Only for the entries since a fork, whose numbers do not tell. */
    private final Map<Entry, Entry> predecessors = new HashMap<>();

    private final Map<Entry, Map<Long, Entry>> branches = new HashMap<>();

    /**
     * One version, with the lines that give it its place.
     *
     * @param named see {@link RulesText#replaced}
     */
    public record Item(
            String name, RulesVersion version, RulesText.Edition edition, List<Long> named, boolean isBeside) {
        public NodeId signer() {
            return version.last().author();
        }

        public boolean isTrial() {
            return name.endsWith(TRIAL);
        }

        /** By the signer's clock. */
        public Instant since() {
            return Instant.ofEpochMilli(HybridTime.wallMillis(version.last().time()));
        }

        private long number() {
            return version.last().sequence();
        }
    }

    /** @param author the founder for the network's rules */
    public RulesLog(LedgerCopy ledger, NodeId author) {
        this.view = ledger.view();
        NodeId founder = view.owners().founder();
        boolean ofNetwork = author.equals(founder);
        Set<NodeId> upheldBeyondCut = upheldBeyondCut(ledger);
        ledger.entries().stream()
                .filter(entry -> ofNetwork || entry.author().equals(author))
                .collect(Collectors.groupingBy(Entry::author))
                .forEach((signer, feed) -> {
                    IntStream.range(1, feed.size())
                            .filter(at ->
                                    feed.get(at).sequence() == feed.get(at - 1).sequence())
                            .findFirst()
                            .ifPresent(at -> noteFork(feed.subList(at - 1, feed.size())));
                    List<RulesVersion> versions = RulesVersion.in(feed);
                    Set<RulesVersion> late =
                            ofNetwork && !upheldBeyondCut.contains(signer) ? late(versions, ledger) : Set.of();
                    withoutRight.addAll(late);
                    versions.stream()
                            .filter(version -> !late.contains(version))
                            .limit(MAX_PER_SIGNER)
                            .forEach(version -> version.text()
                                    .filter(text -> ofNetwork
                                            == (signer.equals(founder)
                                                    || RulesText.edition(text).isPresent()))
                                    .ifPresent(text -> items.add(item(version, text))));
                });
        items.sort(NEWEST_FIRST);
    }

    /** A demotion upholds only the last of an owner's texts. Those that led up to it were signed with the right too. */
    private Set<RulesVersion> late(List<RulesVersion> versions, LedgerCopy ledger) {
        Predicate<RulesVersion> lacksRight =
                version -> ledger.uncounted().withoutRight().contains(version.last());
        List<RulesVersion> upheld =
                versions.stream().filter(lacksRight.negate()).toList();
        return versions.stream()
                .filter(lacksRight)
                .filter(version -> upheld.stream().noneMatch(later -> mayBuildOn(later, version)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private boolean mayBuildOn(RulesVersion later, RulesVersion earlier) {
        return earlier.last().sequence() < later.last().sequence()
                && (onBranch(later, earlier).map(earlier.last()::equals).orElse(true)
                        || RulesText.replaced(later.text().orElse("")).contains(earlier.digest()));
    }

    private void noteFork(List<Entry> since) {
        forkedAt.put(since.get(0).author(), since.get(0).sequence());
        Map<Long, List<Entry>> byNumber = since.stream().collect(Collectors.groupingBy(Entry::sequence));
        since.forEach(entry -> byNumber.getOrDefault(entry.sequence() - 1, List.of()).stream()
                .filter(entry::follows)
                .forEach(before -> predecessors.put(entry, before)));
    }

    /**
     * The former owners whose demotion upholds a text that a cut has voided since. Their texts before the cut count no
     * longer, but were signed with the right to it.
     */
    static Set<NodeId> upheldBeyondCut(LedgerCopy ledger) {
        Map<Long, NodeId> signers = new HashMap<>();
        ledger.uncounted().cutOff().stream()
                .filter(entry -> entry.kind() == EventCodec.ACCESS_RULES)
                .forEach(entry -> signers.put(entry.shortHash(), entry.author()));
        return ledger.entries().stream()
                .filter(entry -> entry.kind() == EventCodec.ROLE_SET
                        && !ledger.uncounted().withoutRight().contains(entry))
                .flatMap(entry -> EventCodec.decode(entry, Event.RoleSet.class).stream())
                .flatMap(set -> set.upheld().stream().map(signers::get).filter(set.target()::equals))
                .collect(Collectors.toSet());
    }

    /** The versions beyond a cut, and those that a demotion has not upheld. They are not listed, but can be named. */
    List<Item> learnOf(List<Entry> cutOff) {
        Stream<RulesVersion> cut = cutOff.stream().collect(Collectors.groupingBy(Entry::author)).values().stream()
                .flatMap(feed -> RulesVersion.in(feed).stream());
        return Stream.concat(cut, withoutRight.stream())
                .flatMap(version -> version.text().map(text -> item(version, text)).stream())
                .toList();
    }

    /** Lists these versions although they are void. */
    void list(List<Item> some) {
        items.addAll(some);
        items.sort(NEWEST_FIRST);
    }

    private Item item(RulesVersion version, String text) {
        Item item = new Item(
                name(version.last().ref(), version.trialMillis()),
                version,
                RulesText.edition(text).orElse(RulesText.Edition.FIRST),
                RulesText.replaced(text),
                RulesText.isBeside(text));
        byHash.put(version.last().shortHash(), item);
        return item;
    }

    private static String name(EntryRef entry, long trialMillis) {
        return HexFormat.of().formatHex(Hashes.sha256(entry.toString().getBytes(StandardCharsets.UTF_8)), 0, NAME_BYTES)
                + (trialMillis > 0 ? TRIAL : "");
    }

    /** The name for these versions together, which is the same on every member. */
    public static String name(List<AuthorRules> inForce) {
        return join(inForce.stream()
                .flatMap(ruleSet -> Stream.ofNullable(ruleSet.signed()))
                .map(signed -> name(signed.entry(), signed.trialMillis())));
    }

    /** The same from their own names. */
    public static String join(Stream<String> names) {
        return names.sorted().reduce((some, next) -> some + "." + next).orElse(NONE);
    }

    /** The newest first. */
    public List<Item> items() {
        return items;
    }

    /** The versions that a name stands for; empty if one is not held, or shares its number with another branch. */
    public Optional<List<Item>> find(String name) {
        List<String> parts = List.of(name.split("\\.", -1));
        List<Item> found =
                items.stream().filter(item -> parts.contains(item.name())).toList();
        return join(found.stream().map(Item::name)).equals(name) ? Optional.of(found) : Optional.empty();
    }

    /**
     * Its lines, with each replaced member's successor in its place; empty if this version of Weft cannot read them.
     */
    public Optional<RuleFile> file(Item item) {
        return parsed.computeIfAbsent(item.version().last(), _ -> parse(item));
    }

    private Optional<RuleFile> parse(Item item) {
        try {
            return item.version()
                    .text()
                    .map(text -> RuleFile.parseSigned(Replacements.inText(text, view.successors())));
        } catch (RuleException e) {
            return Optional.empty();
        }
    }

    /** Whether any version has this id in it. */
    public boolean mentions(String id) {
        return items.stream().flatMap(item -> item.version().text().stream()).anyMatch(text -> text.contains(id));
    }

    /** The permanent versions that this one has replaced; empty if they are not known. */
    public Optional<List<Item>> replacedBy(Item item) {
        List<Item> known = knownTo(item);
        boolean hasGap = known.stream()
                .noneMatch(earlier ->
                        earlier.edition().version() + 1 >= item.edition().version());
        return Optional.of(latest(known)).filter(found -> !found.isEmpty() && !hasGap && isPlaced(item));
    }

    /**
     * The version from which these have diverged, or none if there were no rules then. Empty in any doubt, because
     * against an older one, a line that one side has removed looks like an addition by the other.
     */
    public Optional<List<Item>> commonBase(List<Item> versions) {
        List<Item> base = latest(items.stream()
                .filter(earlier -> versions.stream().allMatch(later -> later.equals(earlier) || knows(later, earlier)))
                .toList());
        boolean areByDifferentSigners =
                versions.stream().map(Item::signer).distinct().count() == versions.size();
        return Optional.of(base)
                .filter(found -> found.size() <= 1
                        && areByDifferentSigners
                        && versions.stream().allMatch(this::isPlaced));
    }

    /** The listed versions that its signer knew. */
    List<Item> knownTo(Item item) {
        return items.stream()
                .filter(earlier -> knows(item, earlier)
                        || (!item.isBeside()
                                && earlier.signer().equals(item.signer())
                                && earlier.number() < item.number()))
                .toList();
    }

    boolean isPlaced(Item item) {
        return !item.isBeside() && byHash.keySet().containsAll(item.edition().replaces());
    }

    List<Item> latest(List<Item> some) {
        List<Item> permanent = some.stream().filter(item -> !item.isTrial()).toList();
        return permanent.stream()
                .filter(item -> permanent.stream().noneMatch(later -> knows(later, item)))
                .toList();
    }

    /** A text names the latest one of every other owner, so one step is enough. */
    boolean knows(Item later, Item earlier) {
        return follows(later, earlier)
                || later.edition().replaces().stream()
                        .flatMap(hash -> Stream.ofNullable(byHash.get(hash)))
                        .anyMatch(named -> named.equals(earlier) || follows(named, earlier));
    }

    boolean follows(Item later, Item earlier) {
        return later.signer().equals(earlier.signer())
                && earlier.number() < later.number()
                && !later.isBeside()
                && (earlier.number() < forkedAt.getOrDefault(later.signer(), Long.MAX_VALUE)
                        || later.named().contains(earlier.version().digest())
                        || onBranch(later.version(), earlier.version())
                                .equals(Optional.of(earlier.version().last())));
    }

    /**
     * The entry with the earlier one's number that the later one's chain leads back to; empty before a fork or a gap.
     */
    private Optional<Entry> onBranch(RulesVersion later, RulesVersion earlier) {
        return Optional.ofNullable(branches.computeIfAbsent(
                        later.last(),
                        last -> Stream.iterate(last, Objects::nonNull, predecessors::get)
                                .collect(Collectors.toMap(Entry::sequence, entry -> entry)))
                .get(earlier.last().sequence()));
    }

    /** What differs between two files, in the words of the activity. */
    public static String summary(RuleFile before, RuleFile after, Function<NodeId, String> names) {
        List<String> changes = RulesHistory.changes(before, after, names);
        return changes.isEmpty() ? "the same rules and tags" : String.join("; ", changes);
    }
}
