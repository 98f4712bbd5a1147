package dev.weft.agent.cli;

import dev.weft.agent.cli.inventory.InventoryCommand;
import dev.weft.agent.cli.machine.AcceptForkCommand;
import dev.weft.agent.cli.machine.AlertCommand;
import dev.weft.agent.cli.machine.BackupCommand;
import dev.weft.agent.cli.machine.ConfigCommand;
import dev.weft.agent.cli.machine.DownCommand;
import dev.weft.agent.cli.machine.RestartCommand;
import dev.weft.agent.cli.machine.RestoreCommand;
import dev.weft.agent.cli.machine.UpCommand;
import dev.weft.agent.cli.manual.CompletionCommand;
import dev.weft.agent.cli.manual.HelpCommand;
import dev.weft.agent.cli.membership.InitCommand;
import dev.weft.agent.cli.membership.InviteCommand;
import dev.weft.agent.cli.membership.JoinCommand;
import dev.weft.agent.cli.membership.LeaveCommand;
import dev.weft.agent.cli.membership.RecoverCommand;
import dev.weft.agent.cli.membership.RendezvousCommand;
import dev.weft.agent.cli.membership.ReplaceCommand;
import dev.weft.agent.cli.membership.RevokeCommand;
import dev.weft.agent.cli.membership.RoleCommand;
import dev.weft.agent.cli.membership.TagCommand;
import dev.weft.agent.cli.membership.TakeBackCommand;
import dev.weft.agent.cli.membership.WhoamiCommand;
import dev.weft.agent.cli.plane.CoordinatorCommand;
import dev.weft.agent.cli.plane.PlaneCommand;
import dev.weft.agent.cli.routing.ExitCommand;
import dev.weft.agent.cli.routing.GuestCommand;
import dev.weft.agent.cli.routing.RouteCommand;
import dev.weft.agent.cli.routing.ShareCommand;
import dev.weft.agent.cli.rules.RulesCommand;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The commands of {@code weft}. Building them all takes longer than most take to run, so only the requested one is
 * built.
 */
record Subcommands(List<Subcommand> list) {
    /** The sections of the help, in order. */
    private enum Task {
        EVERYDAY("Everyday"),
        MEMBERSHIP("Add and remove machines"),
        ACCESS("Trust and access"),
        BEYOND("Routes, guests and names"),
        MACHINE("Run this machine"),
        HISTORY("Inspect and experiment"),
        PLANES("Control planes"),
        HELP("Help");

        private final String heading;

        Task(String heading) {
            this.heading = heading;
        }
    }

    private record Subcommand(Task task, String name, Class<?> type) {}

    /** In the order that the help lists them. */
    static final Subcommands ALL = new Subcommands(Stream.of(
                    new Subcommand(Task.EVERYDAY, "status", StatusCommand.class),
                    new Subcommand(Task.EVERYDAY, "members", MembersCommand.class),
                    new Subcommand(Task.EVERYDAY, "ip", IpCommand.class),
                    new Subcommand(Task.EVERYDAY, "ping", PingCommand.class),
                    new Subcommand(Task.EVERYDAY, "page", BrowserCommand.class),
                    new Subcommand(Task.EVERYDAY, "explain", ExplainCommand.class),
                    new Subcommand(Task.EVERYDAY, "doctor", DoctorCommand.class),
                    new Subcommand(Task.EVERYDAY, "alert", AlertCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "init", InitCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "invite", InviteCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "join", JoinCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "replace", ReplaceCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "revoke", RevokeCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "take-back", TakeBackCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "leave", LeaveCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "rendezvous", RendezvousCommand.class),
                    new Subcommand(Task.MEMBERSHIP, "inventory", InventoryCommand.class),
                    new Subcommand(Task.ACCESS, "role", RoleCommand.class),
                    new Subcommand(Task.ACCESS, "tag", TagCommand.class),
                    new Subcommand(Task.ACCESS, "recover", RecoverCommand.class),
                    new Subcommand(Task.ACCESS, "rules", RulesCommand.class),
                    new Subcommand(Task.ACCESS, "whois", WhoisCommand.class),
                    new Subcommand(Task.BEYOND, "route", RouteCommand.class),
                    new Subcommand(Task.BEYOND, "exit", ExitCommand.class),
                    new Subcommand(Task.BEYOND, "guest", GuestCommand.class),
                    new Subcommand(Task.BEYOND, "share", ShareCommand.class),
                    new Subcommand(Task.BEYOND, "name", NameCommand.class),
                    new Subcommand(Task.BEYOND, "domain", DomainCommand.class),
                    new Subcommand(Task.BEYOND, "dns", DnsCommand.class),
                    new Subcommand(Task.MACHINE, "up", UpCommand.class),
                    new Subcommand(Task.MACHINE, "down", DownCommand.class),
                    new Subcommand(Task.MACHINE, "restart", RestartCommand.class),
                    new Subcommand(Task.MACHINE, "agent", AgentCommand.class),
                    new Subcommand(Task.MACHINE, "config", ConfigCommand.class),
                    new Subcommand(Task.MACHINE, "backup", BackupCommand.class),
                    new Subcommand(Task.MACHINE, "restore", RestoreCommand.class),
                    new Subcommand(Task.MACHINE, "report", ReportCommand.class),
                    new Subcommand(Task.MACHINE, "accept-fork", AcceptForkCommand.class),
                    new Subcommand(Task.MACHINE, "whoami", WhoamiCommand.class),
                    new Subcommand(Task.MACHINE, "locate", LocateCommand.class),
                    new Subcommand(Task.MACHINE, "rotate-key", RotateKeyCommand.class),
                    new Subcommand(Task.MACHINE, "hosts", HostsCommand.class),
                    new Subcommand(Task.MACHINE, "plan", PlanCommand.class),
                    new Subcommand(Task.MACHINE, "take-over", TakeOverCommand.class),
                    new Subcommand(Task.HISTORY, "ledger", LedgerCommand.class),
                    lab(),
                    new Subcommand(Task.PLANES, "plane", PlaneCommand.class),
                    new Subcommand(Task.PLANES, "coordinator", CoordinatorCommand.class),
                    new Subcommand(Task.PLANES, "export", ExportCommand.class),
                    new Subcommand(Task.HELP, "help", HelpCommand.class),
                    new Subcommand(Task.HELP, "version", VersionCommand.class),
                    new Subcommand(Task.HELP, "completion", CompletionCommand.class))
            .filter(Objects::nonNull)
            .toList());

    /** The commands that the help lists unless it is asked for all. */
    private static final Set<String> COMMON = Set.of(
            "status", "members", "ip", "ping", "page", "explain", "doctor", "init", "invite", "join", "replace",
            "revoke", "rules", "route", "exit", "guest", "up", "down", "config");

    /** The commands that describe the other commands. */
    private static final Set<String> META_COMMANDS = Set.of("completion", "help");

    /** The options that may precede a command; each takes a value. */
    static final Set<String> LOCATION_OPTIONS = Set.of("--instance", "--state", "--socket", "--config");

    /** The lab is a jar of its own, which the launcher leaves off an agent's class path. */
    private static @Nullable Subcommand lab() {
        try {
            return new Subcommand(Task.HISTORY, "lab", Class.forName("dev.weft.lab.command.LabCommand"));
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    /** The command that these arguments select; all commands if others are needed too or the choice is unclear. */
    static Subcommands of(String... arguments) {
        int at = 0;
        while (at < arguments.length && LOCATION_OPTIONS.contains(arguments[at])) {
            at += 2;
        }
        if (at >= arguments.length || META_COMMANDS.contains(arguments[at])) {
            return ALL;
        }
        String name = arguments[at];
        List<Subcommand> asked =
                ALL.list.stream().filter(each -> each.name.equals(name)).toList();
        return asked.isEmpty() ? ALL : new Subcommands(asked);
    }

    void addTo(CommandLine weft) {
        for (Subcommand each : list) {
            CommandLine command = new CommandLine(each.type);
            weft.addSubcommand(each.name, command);
            Listings.addTo(command, each.type);
        }
        UsageMessageSpec usage = weft.getCommandSpec().usageMessage();
        usage.sectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> byTask(help, COMMON::contains)
                                + "\n'weft help --all' lists all commands, and 'weft COMMAND --help' has examples.\n");
        usage.sectionMap().put(HelpCommand.ALL_COMMANDS, help -> byTask(help, _ -> true));
        usage.optionListHeading("%nOptions:%n");
        // Commands before options: most readers are looking for a command.
        usage.sectionKeys(List.of(
                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                UsageMessageSpec.SECTION_KEY_FOOTER));
    }

    private String byTask(CommandLine.Help help, Predicate<String> isListed) {
        StringBuilder text = new StringBuilder();
        Task section = null;
        for (Subcommand each : list) {
            CommandLine.Help command = help.subcommands().get(each.name);
            if (command == null || !isListed.test(each.name)) {
                continue; // the help does not know a hidden command
            }
            if (each.task != section) {
                section = each.task;
                text.append("\n").append(section.heading).append(":\n");
            }
            text.append("  %-12s %s\n"
                    .formatted(each.name, command.commandSpec().usageMessage().description()[0]));
        }
        return text.toString();
    }
}
