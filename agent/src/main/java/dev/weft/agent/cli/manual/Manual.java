package dev.weft.agent.cli.manual;

import dev.weft.program.command.ExitCode;
import dev.weft.program.command.ShellCompletion;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;

/** Writes the manual pages and the completions of all commands of a program; the build runs it for each program. */
public final class Manual {
    private Manual() {}

    /**
     * The arguments are the output folder, the version, the program's class and its files. The class is passed by name
     * because this module does not depend on the chat module.
     */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        // Format numbers the same way wherever the pages are built.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        write(Path.of(arguments[0]), arguments[1], program(arguments[2]), arguments[3]);
    }

    /** Builds the program by calling its {@code commandLine(InputStream, Map)}. */
    static CommandLine program(String className) throws ReflectiveOperationException {
        return (CommandLine) Class.forName(className)
                .getMethod("commandLine", InputStream.class, Map.class)
                .invoke(null, InputStream.nullInputStream(), Map.of());
    }

    static void write(Path folder, String version, CommandLine root, String files) throws IOException {
        Path pages = Files.createDirectories(folder.resolve("man"));
        writePages(root, pages, version, files);
        Path completions = Files.createDirectories(folder.resolve("completion"));
        String name = root.getCommandName();
        Files.writeString(completions.resolve(name), completion(root, ShellCompletion.BASH));
        Files.writeString(completions.resolve("_" + name), completion(root, ShellCompletion.ZSH));
        Files.writeString(completions.resolve(name + ".fish"), completion(root, ShellCompletion.FISH));
    }

    private static void writePages(CommandLine command, Path folder, String version, String files) throws IOException {
        String page = ManualPage.of(command.getCommandSpec(), version, files);
        Files.writeString(folder.resolve(ManualPage.name(command.getCommandSpec()) + ".1"), page);
        for (CommandLine each : command.getSubcommands().values()) {
            writePages(each, folder, version, files);
        }
    }

    /** The output of the program's own {@code completion} command. */
    private static String completion(CommandLine root, ShellCompletion shell) {
        StringWriter script = new StringWriter();
        int exitCode = root.setOut(new PrintWriter(script, true))
                .execute("completion", shell.name().toLowerCase(Locale.ROOT));
        if (exitCode != ExitCode.DONE) {
            throw new IllegalStateException(root.getCommandName() + " completion ends with " + exitCode);
        }
        return script.toString();
    }
}
