package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.TakeBackJson;
import dev.weft.agent.http.client.Api;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes back what was decided from a device. */
@Command(
        name = "take-back",
        description = "Take back what was decided from a device in an owner's console.",
        footer = {
            "",
            "Its invites close, and whoever came in through them is out, with all that they decided. Rules, roles,",
            "guests, routes and names become what they were, unless an owner has changed them since.",
            "Whom it removed or demoted stays so.",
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
                device, since == null ? null : since.time().toString(), null);
        Proposal<TakeBackJson> proposal = propose(
                        "Take back what was decided from " + device + ".", Api.takeBack(request))
                .asking()
                .confirmedAt(Api.enforcementOfAll());
        proposal.then(done -> {
            out().println(outcome(proposal));
            remarks(done).forEach(out()::println);
        });
    }

    static String outcome(Proposal<TakeBackJson> proposal) {
        return proposal.hasChanged()
                ? "Taken back as shown. " + proposal.report().text()
                : "Nothing was taken back.";
    }

    static Stream<String> remarks(TakeBackJson done) {
        return Stream.concat(
                done.alsoOut().isEmpty()
                        ? Stream.empty()
                        : Stream.of("Revoked, because they came in through it: " + names(done.alsoOut())),
                done.notes().stream().map(note -> "Note: " + note + "."));
    }

    static String names(List<NamedNodeJson> nodes) {
        return nodes.stream().map(node -> node.name() + " (" + node.id() + ")").collect(Collectors.joining(", "));
    }
}
