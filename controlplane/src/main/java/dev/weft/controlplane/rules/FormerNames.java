package dev.weft.controlplane.rules;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RuleFile.Line;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets a file that is kept elsewhere go on working after a rename. A name that nothing has any more stands for the
 * member that the present rules meant by it.
 */
final class FormerNames implements MemberFinder {
    private static final Pattern ID = Pattern.compile("[a-z0-9]{26}");

    private final KnownNames known;
    private final List<RuleFile.Name> recorded;
    private final MemberFinder present;
    private final Predicate<String> wasMentioned;
    private final Set<RuleFile.Name> used = new LinkedHashSet<>();

    FormerNames(View view, List<AuthorRules> ruleSets, MemberFinder present, Predicate<String> wasMentioned) {
        this.known = KnownNames.in(view);
        this.present = present;
        this.wasMentioned = wasMentioned;
        this.recorded = ruleSets.stream()
                .flatMap(ruleSet -> ruleSet.file().lines().stream())
                .flatMap(line -> Stream.ofNullable(line.name()))
                .distinct()
                .filter(name -> view.member(name.member())
                        .filter(member ->
                                MemberNames.isCurrent(member) && !member.name().equals(name.name()))
                        .isPresent())
                .toList();
    }

    @Override
    public NodeId find(String word) {
        try {
            return present.find(word);
        } catch (NameException e) {
            List<RuleFile.Name> renamed = recorded.stream()
                    .filter(name -> name.name().equals(known.label(word)))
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

    /** Adds a line for each former name that was looked up, so that the same file also works the next time. */
    RuleFile recordedIn(RuleFile file) {
        file.lines().forEach(line -> used.remove(line.name()));
        return new RuleFile(Stream.concat(file.lines().stream(), used.stream().map(name -> Line.of(name, "")))
                .toList());
    }
}
