package dev.weft.chat.cli.people;

import dev.weft.program.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Declares that another machine belongs to the same person. */
@Command(
        name = "link",
        description = "Link another machine of yours, or confirm its request.",
        footer = {
            "",
            "Examples:",
            "  weft-chat person link desktop --name ann",
            "  weft-chat person link laptop        at desktop: it keeps the name",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class PersonLinkCommand extends PersonChange {
    @Parameters(index = "0", paramLabel = "MACHINE", description = "The other machine's name.")
    private String machine;

    @Option(names = "--name", paramLabel = "NAME", description = "Your name: letters, digits and '-'.")
    private @Nullable String name;

    @Override
    protected void run() throws Exception {
        var wish = Json.object().put("machine", machine);
        change("link", name == null ? wish : wish.put("name", name));
    }
}
