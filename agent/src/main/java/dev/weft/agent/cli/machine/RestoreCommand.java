package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Setup;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.RestoreMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.finding.Code;
import dev.weft.agent.hook.EventHook;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.PutAside;
import dev.weft.agent.instance.Service;
import dev.weft.agent.os.HostName;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup. */
@Command(
        name = "restore",
        description = "Become the member of a backup again, with its settings and chat, and start the service.",
        footer = {
            "",
            "The original must no longer run, or the two take packets away from each other. What this machine has is",
            "put aside, and not deleted. A newer ledger or chat of the same member is kept, and so are its [rules].",
            "",
            "Example:",
            "  weft restore home.tar.gz"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class RestoreCommand extends WeftCommand {
    @Parameters(paramLabel = "FILE", description = "What 'weft backup' wrote, or an archive of a state folder.")
    private Path file;

    @Option(names = "--yes", description = "Do not ask before a network of this machine is put aside.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what would be restored, kept and undone, and change nothing.")
    private boolean dryRun;

    @Option(names = "--exact", description = "Keep nothing newer, even if that lets removed guests in again.")
    private boolean exact;

    @Option(names = "--no-start", description = "Do not start the service.")
    private boolean noStart;

    @Option(names = "--no-chat", description = "Leave the backup's chat out.")
    private boolean noChat;

    @Option(names = "--json", description = "Print JSON, before the service starts.")
    private boolean json;

    private final List<Path> aside = new ArrayList<>();
    private final RestorePreview preview = new RestorePreview();
    private @Nullable RestoredChat chat;
    private @Nullable Remedy addingUser;
    private boolean hasChatBack;

    /** The output of {@code --json}. */
    record Page(String file, String network, String name, String id, String made, List<RestorePreview.Line> preview) {}

    private record Plan(Page page, Snapshot restored, SettingsFile settings, boolean isSameMember) {}

    @Override
    protected void run() {
        requireRoot("restore this machine's keys");
        Path archive = file.toAbsolutePath().normalize();
        if (!Files.isRegularFile(archive)) {
            throw new CliException("there is no file " + archive);
        } else if (!dryRun && FormerMembership.ask(paths()).isPresent()) {
            throw new CliException(
                    "an agent runs here, so nothing was changed",
                    Remedy.here("To stop it", "weft down").and(again()));
        }
        Optional<Service> service = NextStep.ownService(paths());
        Plan plan;
        try (Backup backup = Backup.beside(paths())) {
            backup.read(archive);
            plan = plan(backup, archive);
            if (!dryRun) {
                preview.print(err());
                carryOut(plan, backup, service);
            }
        } catch (IOException e) {
            throw new CliException(
                    "cannot restore " + archive + ": " + e.getMessage()
                            + (aside.isEmpty()
                                    ? (hasChatBack ? ". Only the chat is back" : ". Nothing was changed")
                                    : ". What was here is in " + aside),
                    e);
        } finally {
            if (Files.exists(paths().stateFolder())) {
                paths().keepOwner(FolderOwner.find());
            }
        }
        if (json) {
            printJson(plan.page());
        } else if (dryRun) {
            preview.print(out());
            out().println("Nothing was changed.");
        } else {
            out().println("This machine is " + plan.page().name() + " of the network "
                    + plan.page().network() + " again.");
            aside.forEach(path -> out().println("  put aside   " + path));
        }
        if (!dryRun) {
            Consumer<String> print = json ? line -> {} : out()::println;
            startAgent(service, print);
            if (chat != null) {
                chat.start(service.isPresent() && !noStart, print);
            } else if (addingUser != null) {
                lines(addingUser).forEach(err()::println);
            } else if (!noChat) {
                SeparateChat.toRestore(this, plan.restored(), archive).forEach(print);
            }
        }
    }

    private void startAgent(Optional<Service> service, Consumer<String> print) {
        if (service.isEmpty() || noStart) {
            lines(NextStep.start(paths())).forEach(print);
            return;
        }
        start(service.get(), line -> print.accept("  " + line));
        FormerMembership.ask(paths()).stream()
                .flatMap(status -> status.findings().stream())
                .filter(finding -> finding.has(Code.RESTORED_ELSEWHERE) || finding.has(Code.GUEST_CUT_OFF))
                .forEach(finding -> {
                    print.accept("Note: " + finding.evidence() + ".");
                    lines(new Remedy(finding.commands())).forEach(print);
                });
    }

    /** Everything is checked before anything is changed. */
    private Plan plan(Backup backup, Path archive) throws IOException {
        Instant made = backup.time();
        Path settingsFile = paths().configFile();
        boolean hasSettings = Files.exists(backup.paths().configFile());
        SettingsFile settings = SettingsFile.read(hasSettings ? backup.paths().configFile() : settingsFile)
                .at(settingsFile);
        AgentConfig config;
        try {
            config = settings.config(HostName.read());
        } catch (ConfigException e) {
            throw hasSettings
                    ? new CliException("the backup's settings are invalid, so nothing was changed: " + e.getMessage())
                    : e;
        }
        backup.requireRoom();
        StoredState saved = StoredState.ofArchive(backup);
        BackupCommand.Page page = BackupCommand.Page.of(archive, saved.snapshot(), config);
        preview.add("restores", saved.title() + ", as of " + made);
        RestoredState state = new RestoredState(backup, saved, paths(), preview);
        Snapshot restored = state.prepare(!exact).snapshot();
        // Without that setting, a member is named after its host.
        if (!page.name().equals(config.name())) {
            settings = settings.with(ConfigKey.NAME.key(), page.name());
        }
        settings = RestoredSettings.of(settings, settingsFile, !exact && !state.replacesAnotherNetwork(), preview);
        Optional<ChatBackup> savedChat = noChat ? Optional.empty() : backup.readChat(archive, !dryRun);
        if (savedChat.isPresent()) {
            planChat(savedChat.get(), backup);
        }
        EventHook.check(config)
                .ifPresent(hook -> preview.add("warning", hook.evidence() + "; a backup does not hold it"));
        RestoreMark.address(restored).ifPresent(address -> noteMove(address, restored, page.name(), config));
        BackupMark.of(saved.view()).write(backup.paths().stateFolder());
        RestoreMark.write(backup.paths().stateFolder(), restored, Clock.system().epochSeconds());
        return new Plan(
                new Page(page.file(), page.network(), page.name(), page.id(), made.toString(), preview.lines()),
                restored,
                settings,
                state.isSameMember());
    }

    /** An agent cannot see that it has moved if its settings have the address, or a provider translates it. */
    private void noteMove(InetAddress former, Snapshot restored, String name, AgentConfig config) {
        List<String> steps = new ArrayList<>();
        if (config.publicEndpoint() != null) {
            steps.add("'weft config set publicEndpoint ADDRESS' here");
        }
        if (Risks.lasting(restored.view()).size() > 1) {
            steps.add("'weft locate " + name + " ADDRESS' on the members that stay away");
        }
        if (Guest.in(restored.view()).stream()
                .anyMatch(guest -> guest.value().gateway().equals(restored.self()))) {
            steps.add("'weft guest renew NAME' for its guests");
        }
        if (!steps.isEmpty()) {
            preview.add(
                    "note",
                    "if this machine is no longer at " + Ranges.text(IpPrefix.host(former)) + ", run "
                            + Phrases.list(steps));
        }
    }

    /** The member comes back even if its chat has to wait for a user. */
    private void planChat(ChatBackup saved, Backup backup) throws IOException {
        Optional<Login> user = Login.of(saved.user());
        if (user.isPresent()) {
            chat = new RestoredChat(this, saved, user.get(), backup.chatFolder(), !exact);
            chat.addTo(preview);
            return;
        }
        preview.add("warning", "the chat of " + saved.user() + " is left out, since this machine has no such user");
        addingUser = Remedy.here(
                        "To get the chat back too",
                        Remedy.quoted(List.of("useradd", "--create-home", "--", saved.user())))
                .and(Remedy.here("Then", again().steps().get(0).command()));
    }

    /** Whatever needs room on a disk comes before the first rename of the agent's files. */
    private void carryOut(Plan plan, Backup backup, Optional<Service> service) throws IOException {
        Path state = paths().stateFolder().toAbsolutePath().normalize();
        if (Setup.exists(state) && !yes) {
            confirm(state);
        }
        service.ifPresent(Service::stop);
        backup.sync();
        if (chat != null) {
            chat.putInPlace(aside::add);
            hasChatBack = true;
        }
        Path settings = paths().configFile().toAbsolutePath();
        boolean hasSettings = Files.exists(backup.paths().configFile());
        Path next = hasSettings ? settings.resolveSibling("." + settings.getFileName() + ".restored") : settings;
        plan.settings().at(next).save();
        boolean keepsPhrase = plan.isSameMember() && Files.exists(paths().recoveryPhraseFile());
        replace(state, backup.paths().stateFolder());
        if (keepsPhrase) {
            // It may be the only copy. In the folder that was put aside, nothing would remind anybody of it.
            AtomicFile.rename(aside.getLast().resolve(AgentPaths.PHRASE_FILE), paths().recoveryPhraseFile());
        }
        if (hasSettings) {
            replace(settings, next);
        }
    }

    private void replace(Path present, Path next) throws IOException {
        if (Files.exists(present)) {
            aside.add(PutAside.move(present));
        }
        AtomicFile.rename(next, present);
    }

    private void confirm(Path state) {
        String text = "this machine has a network in " + state + ", which would be put aside";
        if (!weft().isInteractive()) {
            throw new CliException(
                    text, Remedy.here("To go on", again().steps().get(0).command() + " --yes"));
        }
        ConfirmationPrompt.ask(weft().input(), err(), "Restoring: " + text + ".");
    }
}
