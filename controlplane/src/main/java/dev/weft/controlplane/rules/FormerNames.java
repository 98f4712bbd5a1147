package dev.weft.controlplane.rules;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RuleFile.Line;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a file that is kept elsewhere go on meaning the machines that it was signed for, after a member is renamed or
 * another has taken its name.
 */
final class FormerNames {
    private static final Pattern ID = Pattern.compile("[a-z0-9]{26}");

    private final View view;
    private final KnownNames known;
    private final MemberFinder present;
    private final Predicate<String> wasMentioned;
    /** The author's rules, on trial or not. */
    private final List<RuleFile> signed;

    private final List<RuleFile.Name> recorded;
    private final Set<RuleFile.Name> used = new LinkedHashSet<>();
    /** The members that the text calls by a name which they chose themselves. */
    private final Map<String, NodeId> named = new HashMap<>();

    FormerNames(View view, NodeId author, MemberFinder present, Predicate<String> wasMentioned) {
        this.view = view;
        this.known = KnownNames.in(view);
        this.present = present;
        this.wasMentioned = wasMentioned;
        this.signed = view.rules().stream()
                .filter(rules -> rules.author().equals(author))
                .flatMap(Tags::read)
                .toList();
        this.recorded = signed.stream()
                .flatMap(file -> file.lines().stream())
                .flatMap(line -> Stream.ofNullable(line.name()))
                .distinct()
                .toList();
    }

    /** Adds a line for each former name that it has used, so that the same text also works the next time. */
    RuleFile parse(String text, boolean isDraft) {
        RuleFile typed = RuleFile.parse(text, new LineParser(this::find, known::host));
        Map<String, RuleFile.Name> kept = new HashMap<>();
        recorded.stream()
                .filter(name -> !isDraft && isStillMeant(name, typed))
                .forEach(name -> kept.putIfAbsent(name.name(), name));
        used.addAll(kept.values());
        MemberFinder finder = word -> Optional.ofNullable(kept.get(known.label(word)))
                .map(RuleFile.Name::member)
                .orElseGet(() -> find(word));
        RuleFile file = kept.isEmpty() ? typed : RuleFile.parse(text, new LineParser(finder, known::host));
        file.lines().forEach(line -> used.remove(line.name()));
        return new RuleFile(Stream.concat(file.lines().stream(), used.stream().map(name -> Line.of(name, "")))
                .toList());
    }

    /**
     * Any machine can take a name, so a line that was signed for one must not pass to the next by being applied again.
     * A text that also mentions the former machine tells the two apart.
     */
    private boolean isStillMeant(RuleFile.Name former, RuleFile typed) {
        NodeId namesake = named.get(former.name());
        if (namesake == null
                || namesake.equals(former.member())
                || typed.allMembers().contains(former.member())) {
            return false;
        }
        Set<String> inForce = signed.stream()
                .flatMap(file -> file.statements(NodeId::toString).stream())
                .collect(Collectors.toSet());
        return typed.statements(NodeId::toString).stream()
                .filter(statement -> !inForce.contains(statement))
                .map(statement ->
                        statement.replace(namesake.toString(), former.member().toString()))
                .anyMatch(inForce::contains);
    }

    /** Once the text is signed, the id of a replaced member stands for its successor, so a preview must say so too. */
    private NodeId find(String word) {
        NodeId meant = meantBy(word);
        return view.successors().getOrDefault(meant, meant);
    }

    /** A name that nothing has any more stands for the member that has been renamed. */
    private NodeId meantBy(String word) {
        try {
            NodeId found = present.find(word);
            view.member(found)
                    .filter(member -> member.name().equals(known.label(word)))
                    .ifPresent(member -> named.put(member.name(), found));
            return found;
        } catch (NameException e) {
            List<RuleFile.Name> renamed = recorded.stream()
                    .filter(name -> name.name().equals(known.label(word)))
                    .filter(name -> view.member(name.member())
                            .filter(member -> MemberNames.isCurrent(member)
                                    && !member.name().equals(name.name()))
                            .isPresent())
                    .filter(name -> known.alias(word).stream()
                            .allMatch(alias -> alias.member().equals(name.member())))
                    .toList();
            if (renamed.size() == 1 && !e.isAmbiguous() && known.host(word).isEmpty()) {
                used.addAll(renamed);
                return renamed.get(0).member();
            } else if (ID.matcher(word).matches() && wasMentioned.test(word)) {
                return NodeId.parse(word);
            }
            throw e;
        }
    }
}
