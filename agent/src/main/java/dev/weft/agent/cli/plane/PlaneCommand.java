package dev.weft.agent.cli.plane;

import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.plane.PlaneJson;
import picocli.CommandLine.Command;

/** Shows which control plane leads. */
@Command(
        name = "plane",
        description = "Show, compare or change the control plane: who tells this machine who the members are.",
        subcommands = {PlaneCheckCommand.class, PlaneUseCommand.class},
        footer = {
            "",
            "gossip: the members themselves. coordinator: one service that all report to. static: a signed file.",
            "Identities, addresses and keys are the same under all, so a change disturbs no tunnel.",
            "",
            "Examples:",
            "  weft plane                      which one leads, and how fresh it is",
            "  weft plane check coordinator    what would change",
            "  weft plane use gossip --all     change it on all machines",
        })
public final class PlaneCommand extends TableCommand {
    @Override
    protected void run() {
        present(ask(Api.plane()), plane -> print(plane, output.screen(this)));
    }

    static void print(PlaneJson plane, Screen screen) {
        FieldPrinter facts = new FieldPrinter(screen);
        facts.print("plane", plane.plane() + ",", "since " + TimeText.local(plane.since()));
        if (plane.source() != null) {
            facts.print("source", plane.source());
            facts.print("as of", plane.asOf() == null ? "never heard yet" : TimeText.local(plane.asOf()));
        }
        if (!plane.trouble().isEmpty()) {
            facts.print("trouble", Style.YELLOW, plane.trouble());
        }
    }
}
