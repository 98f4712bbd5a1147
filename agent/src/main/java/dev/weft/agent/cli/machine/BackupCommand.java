package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.Setup;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a backup. */
@Command(
        name = "backup",
        description = "Write this machine's identity and settings into a file that only its owner can read.",
        footer = {
            "",
            "The agent goes on running. Whoever has the file can act as this member, so lock it away.",
            "",
            "Example:",
            "  weft backup home.tar.gz"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class BackupCommand extends WeftCommand {
    @Parameters(paramLabel = "FILE", description = "The archive to write.")
    private Path file;

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** The output of {@code --json}. */
    record Page(String file, String network, String name, String id) {
        static Page of(Path file, Snapshot snapshot, AgentConfig config) {
            String name = snapshot.view()
                    .member(snapshot.self())
                    .filter(self -> self.incarnation() > 1)
                    .map(Member::name)
                    .orElse(config.name());
            return new Page(
                    file.toString(),
                    snapshot.view().networkName(),
                    name,
                    snapshot.self().toString());
        }
    }

    @Override
    protected void run() {
        requireRoot("read this machine's keys");
        requireMembership();
        Path archive = file.toAbsolutePath().normalize();
        if (Files.isDirectory(archive) || !Files.isDirectory(archive.resolveSibling(""))) {
            throw new CliException(archive + " cannot be written: name a file in a folder that exists");
        } else if (Files.exists(archive) && !Files.isRegularFile(archive, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(archive + " is not a regular file: name another");
        } else if (Files.exists(archive) && !force) {
            throw new CliException(
                    archive + " exists",
                    Remedy.here(
                            "To replace it", Remedy.quoted(List.of("weft", "backup", "--force", archive.toString()))));
        }
        Snapshot saved;
        List<String> chat;
        try (Backup backup = Backup.toWrite(paths(), archive)) {
            backup.take(paths(), paths().stateFolder());
            // Opening the copy shows that it can be restored.
            saved = Setup.lastKnown(backup.paths(), config());
            chat = ChatBackup.toSave(this, saved, archive);
            backup.write(archive);
            BackupMark.of(saved.view()).write(paths().stateFolder());
        } catch (IOException e) {
            throw new CliException("cannot write the backup " + archive + ": " + e, e);
        } finally {
            paths().keepOwner(FolderOwner.find());
        }
        Page page = Page.of(archive, saved, config());
        if (json) {
            chat.forEach(err()::println);
            printJson(page);
            return;
        }
        out().println("Wrote " + archive + ", with the identity and the settings of " + page.name()
                + ". It holds private keys"
                + (Files.exists(paths().recoveryPhraseFile()) ? " and the recovery phrase" : "")
                + ", so lock it away.");
        lines(Remedy.on(
                        "its successor",
                        "If this machine is lost",
                        Remedy.quoted(List.of("weft", "restore", archive.toString()))))
                .forEach(out()::println);
        if (Risks.lasting(saved.view()).size() <= 1) {
            out().println(
                            "No other member holds this network's guests and rules, so make a new backup after each change.");
        }
        chat.forEach(out()::println);
    }
}
