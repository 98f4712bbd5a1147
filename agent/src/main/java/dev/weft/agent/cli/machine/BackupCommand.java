package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a backup. */
@Command(
        name = "backup",
        description = "Write this machine's identity, settings and chat into a file that only you can read.",
        footer = {
            "",
            "The agent and the chat go on running. Whoever has the file can act as this member, so lock it away.",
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

    @Option(names = "--no-chat", description = "Leave the chat out, with its messages and files.")
    private boolean noChat;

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
                            "To replace it",
                            Remedy.quoted(List.of("weft", "backup", "--force", archive.toString()))
                                    + (noChat ? " --no-chat" : "")));
        }
        // A restore refuses invalid settings.
        AgentConfig config = config();
        Snapshot saved;
        Optional<ChatBackup> chat;
        try {
            chat = noChat ? Optional.empty() : ChatBackup.find(this);
            saved = write(archive, chat);
            BackupMark.of(saved.view()).write(paths().stateFolder());
        } catch (IOException e) {
            throw new CliException("cannot write the backup " + archive + ": " + e, e);
        } finally {
            paths().keepOwner(FolderOwner.find());
        }
        Page page = Page.of(archive, saved, config);
        if (chat.isEmpty() && !noChat && ChatBackup.isAnnounced(saved)) {
            err().println(
                            "weft: warning: this machine's chat was not found, and is not in the backup. Name its folder in $WEFT_CHAT_STATE");
        }
        if (json) {
            printJson(page);
            return;
        }
        out().println("Wrote " + archive + ", with the identity and the settings of " + page.name()
                + chat.map(found -> ", and the chat of " + found.user()).orElse("")
                + ". It holds private keys, so lock it away.");
        if (Files.exists(paths().recoveryPhraseFile())) {
            out().println("It does not hold the recovery phrase: write that down from " + paths().recoveryPhraseFile()
                    + ", then delete the file.");
        }
        lines(Remedy.on(
                        "its successor",
                        "If this machine is lost",
                        Remedy.quoted(List.of("weft", "restore", archive.toString()))))
                .forEach(out()::println);
        if (Risks.lasting(saved.view()).size() <= 1) {
            out().println(
                            "No other member holds this network's guests and rules, so make a new backup after each change.");
        }
    }

    private Snapshot write(Path archive, Optional<ChatBackup> chat) throws IOException {
        long chatBytes = chat.map(found ->
                        Path.of(found.folder(), ChatBackup.STORE).toFile().length())
                .orElse(0L);
        try (Backup backup = Backup.toWrite(paths(), archive, chatBytes)) {
            backup.take(paths(), paths().stateFolder());
            chat.ifPresent(found -> add(found, backup));
            return backup.write(archive, weft().environment()).snapshot();
        } catch (ChatBackup.UnusableException e) {
            throw withoutChat(e);
        }
    }

    private void add(ChatBackup chat, Backup backup) {
        try {
            backup.take(chat);
        } catch (IOException | StoreException e) {
            throw withoutChat(e);
        }
    }

    private CliException withoutChat(Exception cause) {
        return new CliException(
                "cannot save the chat, so no backup was written: " + cause.getMessage(),
                Remedy.here("To do without the chat", again().steps().get(0).command() + " --no-chat"));
    }
}
