package dev.weft.agent.cli;

import dev.weft.agent.cli.manual.CompletionCommand;
import dev.weft.agent.cli.manual.HelpCommand;
import dev.weft.agent.cli.membership.InitCommand;
import dev.weft.agent.cli.membership.InviteCommand;
import dev.weft.agent.cli.membership.JoinCommand;
import dev.weft.agent.cli.membership.LeaveCommand;
import dev.weft.agent.cli.membership.RevokeCommand;
import dev.weft.agent.cli.membership.WhoamiCommand;
import dev.weft.agent.cli.plane.CoordinatorCommand;
import dev.weft.agent.cli.plane.PlaneCommand;
import dev.weft.agent.cli.rules.RulesCommand;
import dev.weft.agent.lab.command.LabCommand;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/**
 * The commands of {@code weft}. Building them all takes longer than most take to run, so only the requested one is
 * built.
 */
record Subcommands(List<Subcommand> list) {
    private record Subcommand(String name, Class<?> type) {}

    /** In the order that the help lists them. */
    static final Subcommands ALL = new Subcommands(List.of(
            new Subcommand("init", InitCommand.class),
            new Subcommand("invite", InviteCommand.class),
            new Subcommand("revoke", RevokeCommand.class),
            new Subcommand("join", JoinCommand.class),
            new Subcommand("agent", AgentCommand.class),
            new Subcommand("coordinator", CoordinatorCommand.class),
            new Subcommand("status", StatusCommand.class),
            new Subcommand("whoami", WhoamiCommand.class),
            new Subcommand("members", MembersCommand.class),
            new Subcommand("explain", ExplainCommand.class),
            new Subcommand("ledger", LedgerCommand.class),
            new Subcommand("page", BrowserCommand.class),
            new Subcommand("plan", PlanCommand.class),
            new Subcommand("plane", PlaneCommand.class),
            new Subcommand("rules", RulesCommand.class),
            new Subcommand("export", ExportCommand.class),
            new Subcommand("doctor", DoctorCommand.class),
            new Subcommand("rotate-key", RotateKeyCommand.class),
            new Subcommand("hosts", HostsCommand.class),
            new Subcommand("config", ConfigCommand.class),
            new Subcommand("leave", LeaveCommand.class),
            new Subcommand("up", UpCommand.class),
            new Subcommand("down", DownCommand.class),
            new Subcommand("lab", LabCommand.class),
            new Subcommand("completion", CompletionCommand.class),
            new Subcommand("help", HelpCommand.class),
            new Subcommand("take-over", TakeOverCommand.class)));

    /** The commands that describe the other commands. */
    private static final Set<String> ABOUT_ALL = Set.of("completion", "help");

    /** The options that may precede a command; each takes a value. */
    private static final Set<String> PLACES = Set.of("--instance", "--state", "--socket", "--config");

    /** The command that these arguments select; all commands if others are needed too or the choice is unclear. */
    static Subcommands of(String... arguments) {
        int at = 0;
        while (at < arguments.length && PLACES.contains(arguments[at])) {
            at += 2;
        }
        if (at >= arguments.length || ABOUT_ALL.contains(arguments[at])) {
            return ALL;
        }
        String name = arguments[at];
        List<Subcommand> asked =
                ALL.list.stream().filter(each -> each.name.equals(name)).toList();
        return asked.isEmpty() ? ALL : new Subcommands(asked);
    }

    void addTo(CommandLine weft) {
        list.forEach(each -> weft.addSubcommand(each.name, each.type));
    }
}
