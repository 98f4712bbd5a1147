package dev.weft.agent.cli.manual;

import dev.weft.agent.testing.PreviousOffer;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;

/** Lists the accepted command lines, one per line: {@code weft invite --uses VALUE}. */
final class CommandLines {
    /** Argument counts are capped at this number. */
    private static final int MANY = 3;

    private CommandLines() {}

    static SortedSet<String> of(String name, CommandLine command) {
        SortedSet<String> lines = new TreeSet<>();
        lines.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String optionName : option.names()) {
                String line = name + " " + optionName;
                addValues(lines, line, option.arity());
                addChoices(lines, line, option);
                if (option.isMultiValue()) {
                    lines.add(line + ", several times");
                }
            }
            if (option.required()) {
                lines.add(name + PreviousOffer.NEEDS + option.longestName());
            }
        }
        addWords(lines, name, command.getCommandSpec().positionalParameters());
        command.getSubcommands().forEach((word, each) -> lines.addAll(of(name + " " + word, each)));
        return lines;
    }

    private static void addWords(SortedSet<String> lines, String name, List<PositionalParamSpec> words) {
        int least = words.stream().mapToInt(word -> word.arity().min()).sum();
        int most = words.stream()
                .mapToInt(word -> Math.min(word.arity().max(), MANY))
                .sum();
        addValues(lines, name, Range.valueOf(least + ".." + most));
        words.forEach(word -> addChoices(lines, name, word));
    }

    private static void addValues(SortedSet<String> lines, String line, Range count) {
        for (int values = count.min(); values <= Math.min(count.max(), MANY); values++) {
            lines.add(line + " VALUE".repeat(values));
        }
    }

    private static void addChoices(SortedSet<String> lines, String line, ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(choice -> lines.add(line + " " + choice));
        }
    }
}
