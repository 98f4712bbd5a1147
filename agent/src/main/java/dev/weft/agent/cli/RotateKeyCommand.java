package dev.weft.agent.cli;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.RotationJson;
import picocli.CommandLine.Command;

/** Gives the interface a new key. */
@Command(
        name = "rotate-key",
        description = "Replace this machine's WireGuard key.",
        footer = {
            "",
            "Mesh addresses, name and identity stay. The tunnels of this machine begin new sessions at once; those between",
            "others are not touched. Members that cannot be reached now accept the new key when they hear of it.",
            "",
            "Examples:",
            "  weft rotate-key",
            "  weft rotate-key --json",
        })
final class RotateKeyCommand extends JsonCommand {
    @Override
    protected void run() {
        RotationJson done = ask(Api.rotateKey());
        if (json) {
            printJson(done);
            return;
        }
        out().println("This machine's WireGuard key is now " + done.wireguardKey() + ".");
        out().println("It replaces " + done.previousKey() + "; the other members were told.");
    }
}
