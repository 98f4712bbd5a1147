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
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.PutAside;
import dev.weft.agent.instance.Service;
import dev.weft.agent.os.HostName;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup. */
@Command(
        name = "restore",
        description = "Become the member of a backup again, with its settings, and start the service.",
        footer = {
            "",
            "The original must no longer run, or the two take packets away from each other. What this machine has is",
            "put aside, and not deleted.",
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

    @Option(names = "--no-start", description = "Do not start the service.")
    private boolean noStart;

    @Option(names = "--json", description = "Print JSON, before the service starts.")
    private boolean json;

    private final List<Path> aside = new ArrayList<>();

    @Override
    protected void run() {
        requireRoot("restore this machine's keys");
        Path archive = file.toAbsolutePath().normalize();
        if (!Files.isRegularFile(archive)) {
            throw new CliException("there is no file " + archive);
        } else if (FormerMembership.ask(paths()).isPresent()) {
            throw new CliException(
                    "an agent runs here, so nothing was changed",
                    Remedy.here("To stop it", "weft down").and(again()));
        }
        Optional<Service> service = NextStep.ownService(paths());
        BackupCommand.Page page;
        try (Backup backup = new Backup(paths())) {
            backup.read(archive);
            page = restore(backup, archive, service);
        } catch (IOException e) {
            throw new CliException(
                    "cannot restore " + archive + ": " + e + (aside.isEmpty() ? "" : ". What was here is in " + aside),
                    e);
        }
        if (json) {
            printJson(page);
        } else {
            out().println("This machine is " + page.name() + " of the network " + page.network() + " again.");
            aside.forEach(path -> out().println("  put aside   " + path));
        }
        if (service.isPresent() && !noStart) {
            start(service.get(), json ? line -> {} : line -> out().println("  " + line));
        } else if (!json) {
            lines(NextStep.start(paths())).forEach(out()::println);
        }
    }

    /** Everything is checked before anything is changed. */
    private BackupCommand.Page restore(Backup backup, Path archive, Optional<Service> service) throws IOException {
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
        BackupCommand.Page page = BackupCommand.Page.of(archive, Setup.lastKnown(backup.paths(), config), config);
        // Without that setting, a member is named after its host.
        if (!page.name().equals(config.name())) {
            settings = settings.with(ConfigKey.NAME.key(), page.name());
        }
        Path state = paths().stateFolder().toAbsolutePath().normalize();
        if (Setup.exists(state) && !yes) {
            confirm(state);
        }
        service.ifPresent(Service::stop);
        if (Files.exists(state)) {
            aside.add(PutAside.move(state));
        }
        if (hasSettings && Files.exists(settingsFile)) {
            aside.add(PutAside.move(settingsFile.toAbsolutePath()));
        }
        settings.save();
        Files.move(backup.paths().stateFolder(), state, StandardCopyOption.ATOMIC_MOVE);
        paths().keepOwner(FolderOwner.find());
        return page;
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
