package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The access rules that members have signed, assembled from their parts. Depends only on the entries in effect. A text
 * takes the feed position of its newest parts, so the text that an author signed last is the newest.
 * {@link RulesSuccession} says which texts it replaces.
 */
public final class PublishedRules {

    private final FeedSet feeds;
    private final Trust trust;
    /** The members that have signed rules; few do. */
    private final Set<NodeId> authors = new TreeSet<>();
    /** Caches the results of {@link #of}; a change evicts the author. */
    private final Map<NodeId, Signed> known = new HashMap<>();

    /** Every text that has been unpacked, by its parts. */
    private final Map<List<Entry>, Optional<Text>> unpacked = new HashMap<>();

    /** An author's texts: those for the members that joined through it, and those that it signed for the network. */
    private record Signed(RulesSuccession own, RulesSuccession network) {}

    /** Identifies the parts of one text. */
    private record Key(long digest, int parts, long trialMillis) {}

    public PublishedRules(FeedSet feeds, Trust trust) {
        this.feeds = feeds;
        this.trust = trust;
    }

    /** Called when an entry is accepted. */
    public void taken(Entry entry) {
        if (entry.kind() == EventCodec.ACCESS_RULES) {
            authors.add(entry.author());
            known.remove(entry.author());
        } else if (EventCodec.isCheckpoint(entry)
                || (authors.contains(entry.author())
                        && (entry.sequence() < feeds.base(entry.author())
                                || feeds.forkedAt(entry.author()).isPresent()))) {
            known.remove(entry.author());
        }
    }

    /** Called when the set of entries that count has changed. */
    public void rebuilt() {
        unpacked.keySet().removeIf(parts -> !feeds.holds(parts.getFirst()));
        known.clear();
    }

    /** What has been read so far, for a twin of the ledger to begin with. Any thread may pass it on. */
    public Consumer<PublishedRules> reading() {
        Map<NodeId, Long> digests =
                known.keySet().stream().collect(Collectors.toMap(author -> author, feeds::digestOf));
        Map<NodeId, Signed> texts = Map.copyOf(known);
        // In a twin, entries count that were too far from their checkpoint.
        Map<List<Entry>, Optional<Text>> all = Map.copyOf(unpacked);
        return twin -> {
            twin.unpacked.putAll(all);
            digests.forEach((author, digest) -> {
                if (twin.feeds.digestOf(author) == digest) {
                    twin.known.put(author, Objects.requireNonNull(texts.get(author)));
                }
            });
        };
    }

    /** Called when these authors' roles have changed, or which of their entries count. */
    public void changed(Set<NodeId> changed) {
        known.keySet().removeAll(changed);
    }

    /** Ordered by author, then oldest first. */
    public List<SignedRules> all(EntryTimes times) {
        List<SignedRules> all = new ArrayList<>();
        for (NodeId author : authors) {
            RulesSuccession own = of(author).own();
            own.standing().forEach(text -> all.add(text.signed(author, times, own.concurrentWith(text))));
        }
        NodeId founder = trust.recoveryKeys().founder();
        if (founder != null) {
            all.addAll(networkRules().inForce(founder, times));
        }
        all.sort(Comparator.comparing(SignedRules::author));
        return all;
    }

    private NetworkRules networkRules() {
        Map<NodeId, RulesSuccession> byOwner = new TreeMap<>();
        authors.forEach(author -> byOwner.put(author, of(author).network()));
        return new NetworkRules(byOwner);
    }

    /**
     * The text with which this author replaces the network's rules.
     *
     * @param seen see {@link Retaggings#seenByRules}
     */
    public String asNetworkRules(NodeId author, String text, List<Long> seen) {
        RulesText.Edition edition = networkRules().next(author);
        boolean isFounderAlone = isFounder(author)
                && edition.version() == 1
                && edition.replaces().isEmpty();
        return replacing(
                isFounderAlone ? text : RulesText.withEdition(text, edition),
                Stream.concat(seen.stream(), of(author).network().toName().stream())
                        .toList());
    }

    /** The same for the rules that bind only the author, and those who joined through it. */
    public String asOwnRules(NodeId author, String text) {
        return replacing(text, of(author).own().toName());
    }

    private static String replacing(String text, List<Long> named) {
        return RulesText.isBeside(text) ? text : RulesText.replacing(text, named);
    }

    /** See {@link RulesText#beside}. */
    public String besideNetworkRules(NodeId author, String text, Set<Long> replaced) {
        return RulesText.beside(
                text, new RulesText.Edition(networkRules().next(author).version(), replaced));
    }

    private boolean isFounder(NodeId author) {
        return author.equals(trust.recoveryKeys().founder());
    }

    /** The hashes by which a text replaces all of the network's. */
    public Set<Long> standingNetworkRules() {
        return authors.stream()
                .flatMap(author -> of(author).network().standing().stream())
                .map(text -> text.last().shortHash())
                .collect(Collectors.toSet());
    }

    /** Every version of the network's rules. */
    Stream<Text> networkTexts() {
        return authors.stream().flatMap(author -> of(author).network().all().stream());
    }

    /** The numbers of the author's entries that end a text of the network's rules. */
    public Set<Long> networkRulesBy(NodeId author) {
        return of(author).network().standing().stream()
                .map(text -> text.last().sequence())
                .collect(Collectors.toSet());
    }

    /**
     * Whether an owner has signed a permanent version of the network's rules in place of the one that ends with this
     * entry.
     */
    public boolean isReplacedByOther(Entry last) {
        return networkTexts()
                .filter(text -> text.trialMillis() == 0)
                .flatMap(text -> text.edition().stream())
                .anyMatch(edition -> edition.replaces().contains(last.shortHash()));
    }

    private Signed of(NodeId author) {
        return known.computeIfAbsent(author, same -> read(author, feeds.inEffect(author), trust.rights()::isByOwner));
    }

    /** The network's rules, apart from trials, that these entries would put in force if their author were an owner. */
    public List<List<Entry>> networkRulesIn(NodeId author, List<Entry> entries) {
        return read(author, entries, any -> true).network().standing().stream()
                .filter(text -> text.trialMillis() == 0)
                .map(Text::parts)
                .toList();
    }

    private Signed read(NodeId author, List<Entry> source, Predicate<Entry> isByOwner) {
        Map<Key, @Nullable Entry[]> parts = new LinkedHashMap<>();
        int most = trust.wasAdmin(author) ? AccessRules.MAX_PARTS : RulesText.MAX_OWN_PARTS;
        for (Entry entry : source) {
            if (entry.kind() == EventCodec.ACCESS_RULES
                    && EventCodec.decode(entry) instanceof AccessRules rules
                    && rules.parts() <= most) {
                Key key = new Key(rules.digest(), rules.parts(), rules.trialMillis());
                parts.computeIfAbsent(key, same -> new Entry[rules.parts()])[rules.part() - 1] = entry;
            }
        }
        List<Text> whole = new ArrayList<>();
        parts.forEach((key, entries) -> {
            if (Arrays.stream(entries).allMatch(Objects::nonNull)) {
                List<Entry> all =
                        Stream.of(entries).map(Objects::requireNonNull).toList();
                unpacked.computeIfAbsent(all, Text::of).ifPresent(whole::add);
            }
        });
        Predicate<Text> isForNetwork =
                text -> isFounder(author) || text.edition().isPresent();
        List<Text> own = whole.stream().filter(isForNetwork.negate()).toList();
        List<Text> network = whole.stream()
                .filter(isForNetwork.and(text -> isByOwner.test(text.last())))
                .toList();
        return new Signed(new RulesSuccession(own, feeds, author), new RulesSuccession(network, feeds, author));
    }
}
