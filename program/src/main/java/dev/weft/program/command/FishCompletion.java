package dev.weft.program.command;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Generates fish completions from a program's command definitions; picocli supports only bash and zsh. */
final class FishCompletion {
    private final String program;
    private final List<String> commands = new ArrayList<>();
    private final StringBuilder rules = new StringBuilder();

    private FishCompletion(String program) {
        this.program = program;
    }

    static String of(CommandLine root) {
        FishCompletion completion = new FishCompletion(root.getCommandName());
        completion.describe(root.getCommandSpec());
        return completion.script();
    }

    private String script() {
        String variable = "__fish_" + program.replace('-', '_') + "_commands";
        String known = commands.stream().map(FishCompletion::quoted).collect(Collectors.joining(" "));
        // Words that name no command are options and their values.
        return """
                # Completes the command %1$s in fish.
                set -g %2$s %3$s
                function %4$s
                    set -l command %1$s
                    for word in (commandline -opc)[2..-1]
                        contains -- "$command $word" $%2$s; and set command "$command $word"
                    end
                    test "$command" = "$argv"
                end
                complete -c %1$s -f
                """.formatted(program, variable, known, test()) + rules;
    }

    /** The name of the fish function that tests which command is being completed. */
    private String test() {
        return "__fish_" + program.replace('-', '_') + "_at";
    }

    private void describe(CommandSpec command) {
        String name = command.qualifiedName();
        for (OptionSpec option : command.options()) {
            if (!option.hidden()) {
                rule(name, names(option) + (option.arity().max() > 0 ? value(option) : ""), option.description());
            }
        }
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String value = value(parameter);
            if (!parameter.hidden() && !value.equals(" -x")) {
                rule(name, value.replaceFirst("^ -[rx]", ""), parameter.description());
            }
        }
        for (CommandLine each : command.subcommands().values()) {
            CommandSpec below = each.getCommandSpec();
            if (!below.usageMessage().hidden()) {
                commands.add(below.qualifiedName());
                rule(name, " -a " + quoted(below.name()), below.usageMessage().description());
                describe(below);
            }
        }
    }

    private void rule(String command, String what, String[] description) {
        rules.append("complete -c ").append(program);
        rules.append(" -n ").append(quoted(test() + " " + command)).append(what);
        if (description.length > 0) {
            // The first sentence, and no defaults.
            String text = String.join(" ", description).replaceFirst("( \\(default|[.;](\\s|$)).*", "");
            rules.append(" -d ").append(quoted(text));
        }
        rules.append('\n');
    }

    private static String names(OptionSpec option) {
        StringBuilder names = new StringBuilder();
        for (String each : option.names()) {
            names.append(each.startsWith("--") ? " -l " + each.substring(2) : " -s " + each.substring(1));
        }
        return names.toString();
    }

    /** The flags that complete a value: from a list of words, as a file, or as free text. */
    private static String value(ArgSpec argument) {
        @Nullable Iterable<String> candidates = argument.completionCandidates();
        String words = candidates == null
                ? ""
                : StreamSupport.stream(candidates.spliterator(), false).collect(Collectors.joining(" "));
        if (!words.isEmpty()) {
            return " -x -a " + quoted(words);
        }
        boolean isFile = argument.type() == Path.class || argument.type() == File.class;
        return isFile ? " -r -F" : " -x";
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
