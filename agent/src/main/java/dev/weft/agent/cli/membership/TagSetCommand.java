package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.decision.json.TagsRequestJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.json.TagsJson;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets the tags of a member or a guest. */
@Command(
        name = "set",
        description = "Give a member or a guest these tags, in place of its present ones.",
        footer = {
            "",
            "Only an owner can do that. The command first shows who gains and loses access, and on a terminal it asks.",
            "It edits the tag lines of the network's rules, which 'weft rules undo' takes back.",
            "",
            "Examples:",
            "  weft tag set node2 servers backup",
            "  weft tag set node3 printers --declare --dry-run",
            "  weft tag set node2",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class TagSetCommand extends DecidingCommand {
    @Parameters(index = "0", paramLabel = "MEMBER", description = "A member or a guest: its name or its id.")
    private String member;

    @Parameters(
            index = "1..*",
            paramLabel = "TAG",
            split = ",",
            description = "All its tags; without any, it has none.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--declare", description = "Accept tags that the rules do not know yet.")
    private boolean declare;

    @Override
    protected void run() {
        tags = tags.stream().distinct().toList();
        Call<TagsJson> call = Api.setTags(named(member, "member"), new TagsRequestJson(null, tags, declare));
        String wanted =
                tags.isEmpty() ? "no tags" : (tags.size() == 1 ? "the tag " : "the tags ") + String.join(", ", tags);
        String heading = tags.isEmpty()
                ? "Take all tags away from " + member + "."
                : "Give " + member + " " + wanted + ", and no other.";
        Proposal<TagsJson> proposal = propose(heading, call).asking().confirmedAt(Api.enforcementOfAll());
        proposal.then(all -> out().println(
                        member + " has " + wanted + ". " + proposal.report().text()));
    }
}
