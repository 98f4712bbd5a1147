package dev.weft.controlplane.rules;

import dev.weft.controlplane.rules.RuleException.Fault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks for errors in a rule file whose individual lines are all valid. */
final class FileCheck {
    private FileCheck() {}

    static List<Fault> faults(RuleFile file, Collection<String> tagsAbove) {
        List<Fault> faults = new ArrayList<>();
        List<Rule> rules = file.rules();
        if (rules.size() > RuleFile.MAX_RULES) {
            faults.add(new Fault(
                    0,
                    "it has " + rules.size() + " rules, and at most " + RuleFile.MAX_RULES
                            + " are allowed; use tags to shorten it"));
        }
        Set<String> tags = file.tags().keySet();
        for (Rule rule : rules) {
            Stream.of(rule.from(), rule.to())
                    .filter(party -> party instanceof Party.Tagged tagged
                            && !tags.contains(tagged.tag())
                            && !tagsAbove.contains(tagged.tag()))
                    .forEach(party -> faults.add(unknownTag(rule.line(), ((Party.Tagged) party).tag())));
        }
        if (file.expectations().size() > RuleFile.MAX_EXPECTATIONS) {
            faults.add(new Fault(
                    0, "it has more than " + RuleFile.MAX_EXPECTATIONS + " expectations; use tags to shorten it"));
        }
        file.expectations()
                .forEach(expectation -> expectation
                        .tags()
                        .filter(tag -> !tags.contains(tag) && !tagsAbove.contains(tag))
                        .forEach(tag -> faults.add(unknownTag(expectation.line(), tag))));
        List<Rule> allowing = rules.stream().filter(Rule::allows).toList();
        if (file.closesAll() && file.lines().stream().anyMatch(line -> line.byDefault() == Default.ALLOW)) {
            faults.add(new Fault(0, "it says both 'default deny' and 'default allow': delete one of them"));
        } else if (file.byDefault().equals(Optional.of(Default.ALLOW))
                && !allowing.isEmpty()
                && allowing.stream().allMatch(rule -> rule.to() instanceof Party.Offering)) {
            faults.add(new Fault(
                    allowing.get(0).line(),
                    "this opens the port of a service, and no line closes the others: delete 'default allow'"));
        }
        return faults;
    }

    private static Fault unknownTag(int line, String tag) {
        return new Fault(line, "nobody has the tag '" + tag + "'; add a line such as: tag " + tag + " = laptop, anna");
    }
}
