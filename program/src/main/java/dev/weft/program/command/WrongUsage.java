package dev.weft.program.command;

import java.io.PrintWriter;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Reports invalid command-line arguments. */
public final class WrongUsage implements IParameterExceptionHandler {
    private final Map<String, String> synonyms;

    private WrongUsage(Map<String, String> synonyms) {
        this.synonyms = Map.copyOf(synonyms);
    }

    /** @param synonyms the program's commands, by other words that people try for them */
    public static CommandLine reportIn(CommandLine program, Map<String, String> synonyms) {
        return program.setParameterExceptionHandler(new WrongUsage(synonyms))
                .setExecutionStrategy(WrongUsage::runIfText)
                .registerConverter(int.class, new WholeNumber<>(Integer::valueOf))
                .registerConverter(Integer.class, new WholeNumber<>(Integer::valueOf))
                .registerConverter(long.class, new WholeNumber<>(Long::valueOf))
                .registerConverter(Long.class, new WholeNumber<>(Long::valueOf));
    }

    /** The library's own message would name Java's type. */
    private record WholeNumber<T>(Function<String, T> parser) implements CommandLine.ITypeConverter<T> {
        @Override
        public T convert(String text) {
            try {
                return parser.apply(text);
            } catch (NumberFormatException e) {
                throw new CommandLine.TypeConversionException("'" + text + "' is not a whole number");
            }
        }
    }

    /** Runs the command, unless Java has put U+FFFD into an argument, as it does for bytes that are not UTF-8. */
    private static int runIfText(ParseResult parsed) {
        if (String.join("", parsed.originalArgs()).indexOf('\uFFFD') >= 0) {
            throw new ParameterException(
                    parsed.commandSpec().commandLine(),
                    "an argument is not text in UTF-8: set the terminal to UTF-8, or convert it with iconv");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    @Override
    public int handleParseException(ParameterException e, String[] arguments) {
        CommandLine commandLine = e.getCommandLine();
        PrintWriter err = commandLine.getErr();
        String name = commandLine.getCommandSpec().qualifiedName();
        err.println(name + ": " + UsageText.of(e, commandLine.getParent() == null ? synonyms : Map.of()));
        err.println("See '" + name + " --help'.");
        return ExitCode.WRONG_USAGE;
    }
}
