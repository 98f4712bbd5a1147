package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.os.SecurityLabel;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the members file of a static control plane. */
@Command(
        name = "export",
        description = "Write a signed list of the members, for a static control plane.",
        footer = {
            "",
            "It holds no secret, and it works only whole and unchanged. Copy it any way you like.",
            "",
            "Examples:",
            "  weft export --output /etc/weft/members",
            "  weft export | ssh root@node2 'cat > /etc/weft/members'",
        })
final class ExportCommand extends WeftCommand {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write to this file, atomically, instead of to standard output.")
    private @Nullable Path output;

    @Override
    protected void run() {
        String text = ask(Api.export());
        Path file = output;
        if (file == null) {
            out().print(text);
            out().flush();
            return;
        }
        Path target = file.toAbsolutePath();
        Path half = target.resolveSibling("." + target.getFileName() + ".new");
        try {
            Files.writeString(half, text);
            if (Files.exists(target) && !SecurityLabel.copy(target, half)) {
                Files.delete(half);
                throw new IOException(
                        "its SELinux label cannot be kept; remove the file, or redirect the output to it");
            }
            // Readers see either the old file or the new one.
            Files.move(half, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e.getMessage());
        }
    }
}
