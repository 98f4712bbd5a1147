package dev.weft.chat.cli.people;

import dev.weft.program.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Withdraws the claim that machines belong to the same person. */
@Command(
        name = "unlink",
        description = "Unlink another machine from you; it need not agree.",
        footer = {
            "",
            "Without an argument, removes all of this machine's links and its user's name.",
            "",
            "Examples:",
            "  weft-chat person unlink desktop",
        })
final class PersonUnlinkCommand extends PersonChange {
    @Parameters(arity = "0..1", paramLabel = "MACHINE", description = "The other machine's name.")
    private @Nullable String machine;

    @Override
    protected void run() throws Exception {
        var wish = Json.object();
        change("unlink", machine == null ? wish : wish.put("machine", machine));
    }
}
