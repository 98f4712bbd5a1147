package dev.weft.chat.cli.people;

import dev.weft.program.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sets the name of this machine's user. */
@Command(
        name = "name",
        description = "Set your name on this machine and those linked with it.",
        footer = {"", "Examples:", "  weft-chat person name ann"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class PersonNameCommand extends PersonChange {
    @Parameters(index = "0", paramLabel = "NAME", description = "Letters, digits and '-'.")
    private String name;

    @Override
    protected void run() throws Exception {
        change("name", Json.object().put("name", name));
    }
}
