package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.controlplane.encoding.SavedText;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Parameters;

/** The rules file argument of a command. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class RulesInput {
    /** The agent accepts requests of up to 64 KiB, and each line ending needs an escape. */
    public static final int MAX_BYTES = 48 * 1024;

    private static final String STANDARD_INPUT = "-";

    @Parameters(paramLabel = "FILE", description = "The rules; '-' reads standard input.")
    private String file;

    /** What messages call it. */
    String name() {
        return file.equals(STANDARD_INPUT) ? "standard input" : file;
    }

    String text(WeftCommand command) {
        return read(command, file);
    }

    static String read(WeftCommand command, String file) {
        if (file.equals(STANDARD_INPUT) && command.weft().isInteractive()) {
            command.err().println("Type or paste the rules, and end with Ctrl-D.");
        }
        try (InputStream input =
                file.equals(STANDARD_INPUT) ? command.weft().input() : Files.newInputStream(Path.of(file))) {
            byte[] bytes = input.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CliException(file + " has more than " + MAX_BYTES + " bytes; use tags to shorten it");
            }
            return SavedText.decode(bytes);
        } catch (NoSuchFileException e) {
            throw new CliException("cannot read " + file + ": there is no such file", e);
        } catch (AccessDeniedException e) {
            throw new CliException("cannot read " + file + ": this user may not", e);
        } catch (IOException e) {
            throw new CliException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
