package dev.weft.agent.rules.edit;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.Prospect;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import dev.weft.controlplane.rules.Rulebook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge of access rules. Their order means nothing, so changes to neighbouring lines do not clash, and the
 * holders of a tag merge one by one. A clash is marked by lines that the parser refuses.
 */
final class RulesMerge {
    private static final String BEGIN = "<<<<<<< ";
    private static final String MIDDLE = "=======";
    private static final String END = ">>>>>>> ";

    private final @Nullable RuleFile base;
    private final Side ours;
    private final Side theirs;
    private final Map<String, Line> byKey = new HashMap<>();

    /** For each tag line, whom either side lists in it. */
    private final Map<String, Set<NodeId>> listed = new HashMap<>();

    private final Set<String> inBase;
    private final Set<String> inOurs;
    private final Set<String> inTheirs;

    /** @param label whose it is */
    record Side(String label, RuleFile file) {}

    /** @param base null if it is not known; every difference is a clash then */
    RulesMerge(@Nullable RuleFile base, Side ours, Side theirs) {
        this.base = base;
        this.ours = ours;
        this.theirs = theirs;
        this.inBase = Set.copyOf(keys(base));
        this.inOurs = Set.copyOf(keys(ours.file()));
        this.inTheirs = Set.copyOf(keys(theirs.file()));
    }

    /** A sentence for each clash that a file has marks for. */
    static List<String> clashes(RuleFile file) {
        return IntStream.range(0, file.lines().size())
                .filter(at -> file.lines().get(at).comment().startsWith(BEGIN))
                .mapToObj(at -> "line " + (at + 1) + ": "
                        + file.lines().get(at).comment().substring(BEGIN.length()))
                .toList();
    }

    /** @param author whose rules they are */
    RuleFile result(View view, Rulebook rulebook, NodeId author) {
        if (base == null) {
            return new RuleFile(withoutBase().stream().map(this::line).toList());
        }
        Set<String> seen = new HashSet<>();
        List<String> keys =
                new ArrayList<>(Lines.merge(keys(base), keys(ours.file()), keys(theirs.file()), this::resolve));
        // One side may have moved a line that the other has removed, or both have added it.
        keys.removeIf(key -> isRemoved(key) || (isStatement(key) && !seen.add(key)));
        // And each side may have removed another copy of it.
        keys(ours.file()).stream()
                .filter(key -> isStatement(key) && !isRemoved(key) && seen.add(key))
                .forEach(keys::add);
        RuleFile merged = withHolders(new RuleFile(keys.stream().map(this::line).toList()), base);
        Optional<Line> question = clashes(merged).isEmpty()
                ? opening(List.of(base, ours.file(), theirs.file(), merged), view, rulebook, author)
                        .map(access -> line(BEGIN + "with both changes, " + access
                                + ". Correct that or accept it, and delete this line"))
                : Optional.empty();
        return new RuleFile(
                Stream.concat(question.stream(), merged.lines().stream()).toList());
    }

    private List<String> withoutBase() {
        List<String> our = keys(ours.file());
        if (ours.file().contents(NodeId::toString).equals(theirs.file().contents(NodeId::toString))) {
            return our;
        }
        List<String> keys =
                new ArrayList<>(our.stream().filter(inTheirs::contains).toList());
        keys.addAll(marked(
                our.stream().filter(key -> !inTheirs.contains(key)),
                keys(theirs.file()).stream().filter(key -> !inOurs.contains(key))));
        return keys;
    }

    /** The lines as text; with a base, those of tags without their holders. */
    private List<String> keys(@Nullable RuleFile file) {
        List<String> keys = new ArrayList<>();
        for (Line line : file == null ? List.<Line>of() : file.lines()) {
            Tag tag = line.tag();
            Line compared = tag == null || base == null ? line : tagLine(tag.name(), Set.of(), line.comment());
            String key = compared.text(NodeId::toString);
            byKey.put(key, compared);
            keys.add(key);
            if (tag != null) {
                listed.computeIfAbsent(key, same -> new HashSet<>()).addAll(tag.members());
            }
        }
        return keys;
    }

    private Line line(String key) {
        return byKey.getOrDefault(key, new Line(null, null, null, key));
    }

    private static Line tagLine(String name, Set<NodeId> holders, String comment) {
        return new Line(null, new Tag(name, new TreeSet<>(holders)), null, comment);
    }

    private boolean isStatement(String key) {
        return !line(key).statement(NodeId::toString).isEmpty();
    }

    private boolean isRule(String key) {
        return line(key).rule() != null || line(key).expectation() != null;
    }

    private boolean isRemoved(String key) {
        return inBase.contains(key) && !(inOurs.contains(key) && inTheirs.contains(key));
    }

    /** It is a clash if both sides have taken out one rule, and differ in what they have put in. */
    private List<String> resolve(Lines.Conflict conflict) {
        Predicate<String> isNew =
                key -> isRule(key) && !inBase.contains(key) && inOurs.contains(key) != inTheirs.contains(key);
        List<String> keys = new ArrayList<>(conflict.ours());
        conflict.theirs().stream().filter(key -> !conflict.ours().contains(key)).forEach(keys::add);
        if (conflict.base().stream().anyMatch(key -> isRule(key) && !inOurs.contains(key) && !inTheirs.contains(key))
                && keys.removeIf(isNew)) {
            keys.addAll(marked(
                    conflict.ours().stream().filter(isNew),
                    conflict.theirs().stream().filter(isNew)));
        }
        return keys;
    }

    private List<String> marked(Stream<String> our, Stream<String> their) {
        return Stream.of(
                        Stream.of(BEGIN + ours.label() + ", which clashes with " + theirs.label()),
                        our,
                        Stream.of(MIDDLE),
                        their,
                        Stream.of(END + theirs.label()))
                .flatMap(part -> part)
                .toList();
    }

    /** Each holder returns to the line that it was in, or else goes into the first one of its tag. */
    private RuleFile withHolders(RuleFile file, RuleFile original) {
        Set<String> had = original.statements(NodeId::toString);
        Set<String> kept = ours.file().statements(NodeId::toString);
        kept.retainAll(theirs.file().statements(NodeId::toString));
        Map<String, Set<NodeId>> unplaced = new TreeMap<>();
        Stream.of(ours, theirs)
                .forEach(side -> side.file()
                        .tags()
                        .forEach((name, holders) -> holders.forEach(holder -> {
                            String statement = tagLine(name, Set.of(holder), "").statement(NodeId::toString);
                            if (kept.contains(statement) || !had.contains(statement)) {
                                unplaced.computeIfAbsent(name, same -> new HashSet<>())
                                        .add(holder);
                            }
                        })));
        List<Line> lines = new ArrayList<>(file.declaring(unplaced.keySet()).lines());
        lines.replaceAll(
                line -> place(line, unplaced, listed.getOrDefault(line.text(NodeId::toString), Set.of())::contains));
        lines.replaceAll(line -> place(line, unplaced, holder -> true));
        return new RuleFile(lines);
    }

    private static Line place(Line line, Map<String, Set<NodeId>> unplaced, Predicate<NodeId> belongs) {
        Tag tag = line.tag();
        if (tag == null) {
            return line;
        }
        Set<NodeId> waiting = unplaced.getOrDefault(tag.name(), new HashSet<>());
        Set<NodeId> holders = new HashSet<>(tag.members());
        waiting.stream().filter(belongs).forEach(holders::add);
        waiting.removeAll(holders);
        return tagLine(tag.name(), holders, line.comment());
    }

    /**
     * Lines that do not clash can still open something together: if each side removes one of a server's two allow
     * lines, nothing closes it any more. This finds an access that a side has taken away, or that neither grants.
     *
     * @param files the base, both sides and the merge
     */
    private static Optional<String> opening(List<RuleFile> files, View view, Rulebook rulebook, NodeId author) {
        List<Prospect> newcomers = Stream.concat(
                        Stream.of(new Prospect("a new member", author, List.of())),
                        files.stream()
                                .flatMap(file -> file.tags().keySet().stream())
                                .map(tag -> Prospect.withTag(tag, author)))
                .toList();
        // The rules of others, which can change at any time, must not hide an opening. Their tags count, though.
        Rulebook tags = new Rulebook(
                view,
                rulebook.signed().ruleSets().stream()
                        .map(ruleSet -> new AuthorRules(
                                ruleSet.author(),
                                new RuleFile(ruleSet.file().lines().stream()
                                        .filter(line -> line.rule() == null && line.byDefault() == null)
                                        .toList()),
                                ruleSet.signed()))
                        .toList());
        Access tagged = Access.with(newcomers, view, tags);
        List<Access> graphs = files.stream()
                .map(file -> tagged.with(new AuthorRules(author, file, null)))
                .toList();
        Access merged = graphs.get(3);
        for (NodeId holder : merged.nodes()) {
            for (String tag : merged.tags(holder)) {
                List<Boolean> has = graphs.stream()
                        .map(access -> access.tags(holder).contains(tag))
                        .toList();
                if (has.get(0) && !(has.get(1) && has.get(2))) {
                    return Optional.of(merged.label(holder) + " has tag:" + tag + ", which one of them has taken away");
                }
            }
        }
        List<NodeId> senders = merged.senders();
        for (Party receiver :
                graphs.stream().flatMap(Access::receivers).distinct().toList()) {
            for (NodeId sender : senders) {
                PortSet our = graphs.get(1).ports(sender, receiver);
                PortSet their = graphs.get(2).ports(sender, receiver);
                PortSet taken = graphs.get(0).ports(sender, receiver).minus(our.intersect(their));
                PortSet unwanted =
                        merged.ports(sender, receiver).minus(our.union(their).minus(taken));
                if (!unwanted.isEmpty() && !merged.isLocal(sender, receiver)) {
                    return Optional.of(merged.sentence(sender, "reaches", receiver, unwanted)
                            + (unwanted.intersect(taken).isEmpty()
                                    ? ", which neither allows alone"
                                    : ", which one of them has closed"));
                }
            }
        }
        return Optional.empty();
    }
}
