package dev.weft.chat.cli.people;

import dev.weft.chat.terminal.DaemonClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Withdraws the claim that machines belong to the same person. */
@Command(
        name = "unlink",
        description = "Take back that another machine is yours; it need not agree.",
        footer = {
            "",
            "Without a machine this one takes back all that it said, its user's name too.",
            "",
            "Examples:",
            "  weft-chat person unlink desktop",
        })
final class PersonUnlinkCommand extends PersonChange {
    @Parameters(arity = "0..1", paramLabel = "MACHINE", description = "What the other machine is called.")
    private @Nullable String machine;

    @Override
    protected void run() throws Exception {
        var wish = DaemonClient.object();
        change("unlink", machine == null ? wish : wish.put("machine", machine));
    }
}
