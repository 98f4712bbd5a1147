package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.TakeBackJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes back what was decided from a device. */
@Command(
        name = "take-back",
        description = "Take back what was decided from a device in this machine's console.",
        footer = {
            "",
            "Its invites close, and whoever joined with them is revoked. Rules, roles, guests, routes and names become",
            "what they were, unless an owner has changed them since. What it removed or revoked stays so.",
            "The command first shows all that would change, and on a terminal it asks. The device itself is not removed.",
            "",
            "Examples:",
            "  weft take-back laptop --dry-run",
            "  weft take-back phone --since \"yesterday 18:00\"",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class TakeBackCommand extends DecidingCommand {
    @Parameters(paramLabel = "DEVICE", description = "A member or a guest, also a removed one: its name or its id.")
    private String device;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Only what was decided after this: " + TimeText.EXAMPLES + ".")
    private TimeConverter.@Nullable Moment since;

    @Override
    protected void run() {
        TakeBackJson.Request request = new TakeBackJson.Request(
                device, since == null ? null : since.time().toString());
        Proposal<TakeBackJson> proposal = propose(
                        "Take back what was decided from " + device + ".", Api.takeBack(request))
                .asking()
                .confirmedAt(Api.enforcementOfAll());
        proposal.then(done -> out().println(
                        proposal.hasChanged()
                                ? "Taken back as shown. " + proposal.report().text()
                                : "Nothing was taken back."));
    }
}
