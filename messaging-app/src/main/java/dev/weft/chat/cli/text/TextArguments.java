package dev.weft.chat.cli.text;

import dev.weft.program.command.OptionHint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Separates a command's options from the message text. Only an exact match counts as an option: "-5 °C", "- milk" and
 * "-hi" are text. A single word that starts with two dashes may be a mistyped option, so it is rejected as an unknown
 * one.
 */
public final class TextArguments implements IParameterPreprocessor, OptionHint {
    private static final String END_OF_OPTIONS = "--";
    private static final Pattern LIKE_AN_OPTION = Pattern.compile("--[a-z][a-z-]*(=.*)?", Pattern.DOTALL);

    @Override
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec none, Map<String, Object> info) {
        List<String> options = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        while (!arguments.isEmpty()) {
            String argument = arguments.pop();
            OptionSpec option = command.findOption(nameOf(argument));
            if (argument.equals(END_OF_OPTIONS)) {
                while (!arguments.isEmpty()) {
                    texts.add(arguments.pop());
                }
            } else if (option != null && (argument.startsWith("--") || argument.length() == 2)) {
                options.add(argument);
                if (option.arity().min() > 0 && !argument.contains("=") && !arguments.isEmpty()) {
                    options.add(arguments.pop());
                }
            } else if (LIKE_AN_OPTION.matcher(argument).matches()) {
                options.add(argument);
            } else {
                texts.add(argument);
            }
        }
        arguments.addAll(texts.reversed());
        arguments.push(END_OF_OPTIONS);
        arguments.addAll(options.reversed());
        return false; // picocli parses the reordered arguments
    }

    @Override
    public String ofUnknownOption() {
        return " Put text after --";
    }

    private static String nameOf(String argument) {
        return argument.startsWith("--") ? argument.replaceFirst("(?s)=.*", "") : argument;
    }
}
