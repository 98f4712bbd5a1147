package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.HiddenInput;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.AlertsJson;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, changes and tries the addresses for alerts. */
@Command(
        name = "alert",
        description = "List where alerts of failures and decisions go, such as to ntfy, Slack or a webhook.",
        subcommands = {AlertCommand.Add.class, AlertCommand.Test.class, AlertCommand.Remove.class},
        footer = {
            "",
            "Examples:",
            "  weft alert add https://ntfy.example.org/my-mesh",
            "  weft alert test",
            "  weft alert"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class AlertCommand extends TableCommand {
    @Override
    protected void run() {
        show(ask(Api.alerts()), "-", output, this);
    }

    /** @param fine the state of an address without a failure */
    private static void show(AlertsJson alerts, String fine, OutputOptions output, WeftCommand command) {
        if (output.isJson()) {
            command.printJson(alerts);
            return;
        }
        if (!alerts.receivers().isEmpty()) {
            Table table = new Table("NUMBER", "FORMAT", "HOST", "STATE");
            alerts.receivers()
                    .forEach(each -> table.add(
                            Table.Cell.of(Integer.toString(each.number())),
                            Table.Cell.of(each.format()),
                            Table.Cell.of(each.host()),
                            each.failure().isEmpty() ? Table.Cell.of(fine) : new Table.Cell("failing", Style.RED)));
            table.print(output.screen(command));
        }
        alerts.receivers().stream()
                .filter(each -> !each.failure().isEmpty())
                .forEach(each -> command.out().println("Address " + each.number() + " fails: " + each.failure() + "."));
        if (alerts.program()) {
            command.out().println("The program that onEvent names hears of members.");
        }
        command.out().println(who(alerts, command.command()));
    }

    private static String who(AlertsJson alerts, String weft) {
        List<String> others = alerts.others().stream().map(NamedNodeJson::name).toList();
        String second = " No machine can report its own death, so run '" + weft + " alert add' on a second one.";
        if (alerts.receivers().isEmpty() && !alerts.program()) {
            return others.isEmpty()
                    ? "No machine sends alerts. To begin: " + weft + " alert add URL"
                    : others.size() == 1
                            ? "Only " + others.get(0) + " sends alerts." + second
                            : Phrases.list(others) + " send alerts, and this machine does not.";
        }
        return others.isEmpty()
                ? "Only this machine sends alerts." + second
                : "Alerts also come from " + Phrases.list(others) + ".";
    }

    @Command(
            name = "add",
            description = "Send this machine's alerts to an address.",
            footer = {
                "",
                "The address is a secret. Without the argument, the command asks for it or reads standard input, which",
                "keeps it out of the shell's history, the list of processes and sudo's log.",
                "",
                "Examples:",
                "  weft alert add",
                "  weft alert add https://ntfy.example.org/my-mesh",
                "  weft alert add --format json < address.txt"
            })
    static final class Add extends WeftCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "URL",
                description = "As the service shows it; it may hold USER:PASSWORD@.")
        private @Nullable String url;

        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                description = "ntfy, gotify, slack, discord, mattermost or json (default: by the address).")
        private @Nullable String format;

        @Mixin
        private OutputOptions output;

        @Override
        protected void run() {
            String address = url != null && !url.equals("-")
                    ? url
                    : HiddenInput.secret(
                            weft().input(), err(), "Paste the address and press Enter (it is not shown): ", _ -> true);
            show(ask(Api.addAlert(new AlertsJson.Request(address, format))), "-", output, this);
            if (!output.isJson()) {
                out().println("To see that messages arrive: " + command() + " alert test");
            }
        }
    }

    @Command(
            name = "test",
            description = "Send a message to each address, and say which have taken it.",
            footer = {"", "Example:", "  weft alert test"})
    static final class Test extends TableCommand {
        @Override
        protected void run() {
            AlertsJson tried = ask(Api.testAlerts());
            if (tried.receivers().isEmpty()) {
                throw new CliException(
                        "this machine has no address for alerts: add one with '" + command() + " alert add'");
            }
            show(tried, "taken", output, this);
            if (tried.receivers().stream().anyMatch(each -> !each.failure().isEmpty())) {
                endWith(ExitCode.FAILED);
            }
        }
    }

    @Command(
            name = "remove",
            description = "Stop sending alerts to an address.",
            footer = {"", "Example:", "  weft alert remove 1"})
    static final class Remove extends TableCommand {
        @Parameters(paramLabel = "NUMBER", description = "As 'weft alert' lists it.")
        private int number;

        @Override
        protected void run() {
            show(ask(Api.removeAlert(number)), "-", output, this);
        }
    }
}
