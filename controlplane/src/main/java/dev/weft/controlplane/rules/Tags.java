package dev.weft.controlplane.rules;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tags that an owner gives to a member, through its invite, or to a guest. They work in every rule set. The
 * network's rules declare them, so that a mistyped one is refused, and one that nobody has stands for nobody.
 */
public final class Tags {
    private Tags() {}

    /** Who has each tag. */
    static Map<String, Set<NodeId>> given(View view) {
        Map<String, Set<NodeId>> tags = new HashMap<>();
        BiConsumer<NodeId, List<String>> give = (holder, its) -> its.forEach(
                tag -> tags.computeIfAbsent(tag, same -> new TreeSet<>()).add(holder));
        view.members().forEach(member -> give.accept(member.id(), member.terms().tags()));
        Guest.all(view).forEach(guest -> give.accept(guest.id(), guest.tags()));
        return tags;
    }

    /**
     * Reads tags as a user types them, with or without {@code tag:}.
     *
     * @throws IllegalArgumentException if one is invalid, or the rules do not know it
     */
    public static List<String> parse(List<String> typed, View view) {
        List<String> tags = parse(typed);
        requireKnown(
                tags,
                inRules(view),
                tag -> "add the line 'tag " + tag + " =' and the rules about tag:" + tag + ", and apply them first");
        return tags;
    }

    /**
     * Refuses a tag that is not known, and suggests the nearest one.
     *
     * @param declaring says how to declare a tag
     * @return the tags
     */
    public static List<String> requireKnown(
            List<String> tags, SortedSet<String> known, UnaryOperator<String> declaring) {
        for (String tag : tags) {
            if (!known.contains(tag)) {
                throw new IllegalArgumentException("the rules have no tag '" + tag + "'"
                        + (known.isEmpty() ? "" : ", only " + String.join(", ", known))
                        + NearestName.to(tag, known.stream())
                                .map(near -> "; did you mean '" + near + "'? If it is a new tag, ")
                                .orElse(": ")
                        + declaring.apply(tag));
            }
        }
        return tags;
    }

    /** The same, without asking the rules. */
    public static List<String> parse(List<String> typed) {
        List<String> tags = typed.stream()
                .map(tag -> String.valueOf(tag).strip().toLowerCase(Locale.ROOT).replaceFirst("^tag:", ""))
                .distinct()
                .sorted()
                .toList();
        return JoinTerms.checkTags(tags);
    }

    /** The tags that any rules declare or use. */
    public static SortedSet<String> inRules(View view) {
        return view.rules().stream()
                .flatMap(Tags::read)
                .flatMap(file -> Stream.concat(file.tags().keySet().stream(), file.usedTags().stream()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The network's rules with a declaration of those tags that rules use without one, as version 0.3 allowed. Such a
     * tag would restrict everybody once its last holder is gone.
     *
     * @return empty if nothing is missing, or if the network has several versions of its rules
     */
    public static Optional<String> declaration(List<String> tags, View view) {
        List<SignedRules> network = view.rules().stream()
                .filter(rules -> rules.author().equals(view.owners().founder()))
                .toList();
        List<RuleFile> files = network.stream()
                .filter(rules -> !rules.isTrial())
                .flatMap(Tags::read)
                .toList();
        if (network.size() > 1 || files.size() < network.size()) {
            return Optional.empty();
        }
        RuleFile file = files.isEmpty() ? new RuleFile(List.of()) : files.get(0);
        Set<String> known = inRules(view);
        RuleFile declaring =
                file.declaring(tags.stream().filter(known::contains).toList());
        return declaring.equals(file) ? Optional.empty() : Optional.of(SignedText.write(declaring, view));
    }

    /** The tags that the rules in force refer to. */
    public static Set<String> used(Rulebook rulebook) {
        return rulebook.ruleSets().stream()
                .flatMap(ruleSet -> ruleSet.file().usedTags().stream())
                .collect(Collectors.toSet());
    }

    /** Empty if this version cannot read the rules. */
    public static Stream<RuleFile> read(SignedRules rules) {
        try {
            return Stream.of(RuleFile.parseSigned(rules.text()));
        } catch (RuleException e) {
            return Stream.empty(); // They deny everything, whatever the tags.
        }
    }
}
