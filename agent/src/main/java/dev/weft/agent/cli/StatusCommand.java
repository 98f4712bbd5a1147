package dev.weft.agent.cli;

import dev.weft.agent.cli.command.PageCommand;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.program.command.Terminal;
import picocli.CommandLine.Command;

/** Shows this node's status. */
@Command(
        name = "status",
        description = "Show whether this machine is connected, to whom, and what is to do.",
        footer = {
            "",
            "--wide, a pipe and a file get all details.",
            "",
            "Examples:",
            "  weft status",
            "  weft status --watch 5s",
            "  weft status --json"
        })
final class StatusCommand extends PageCommand<StatusJson> {
    @Override
    protected Call<StatusJson> source() {
        return Api.status();
    }

    @Override
    protected void show(StatusJson status, Screen screen) {
        if (Terminal.is(Terminal.OUTPUT) && !isWide()) {
            new StatusSummary(status, ask(Api.members()), screen, needsSudo()).print();
        } else {
            new StatusDetails(screen, needsSudo()).print(status);
        }
    }
}
