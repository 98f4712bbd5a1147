package dev.weft.agent.cli.plane;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.plane.PlaneJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Switches the control plane at runtime. */
@Command(
        name = "use",
        description = "Let another control plane lead this machine, or all machines; tunnels stay as they are.",
        footer = {
            "",
            "When it cannot be used, the old one stays in place, and the reason is printed. The choice outlasts",
            "restarts, until the settings say something new. With --all, which needs an admin, the other machines",
            "follow within seconds; 'weft status' tells where one cannot. Each reads its own members file.",
            "",
            "Examples:",
            "  weft plane use coordinator --coordinator 192.0.2.1:51825 --key sha256//...",
            "  weft plane use gossip --all",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class PlaneUseCommand extends WeftCommand {
    @Mixin
    private PlaneOptions plane;

    @Option(names = "--all", description = "On all machines of the network.")
    private boolean all;

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        PlaneJson now = ask(Api.usePlane(plane.request(all ? true : null)));
        if (output.isJson()) {
            printJson(now);
        } else {
            PlaneCommand.print(now, output.screen(this));
        }
    }
}
