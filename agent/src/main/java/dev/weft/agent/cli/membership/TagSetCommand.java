package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.OverrideOption;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.TagsJson;
import dev.weft.agent.http.json.TagsRequestJson;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
final class TagSetCommand extends WeftCommand {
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

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private OverrideOption override;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        String path = "/v1/members/" + piece(member, "member") + "/tags";
        TagsRequestJson request = new TagsRequestJson(member, tags, declare);
        String wanted =
                tags.isEmpty() ? "no tags" : (tags.size() == 1 ? "the tag " : "the tags ") + String.join(", ", tags);
        if (!confirmation.ask(
                this,
                PreviewRequestJson.of(request),
                tags.isEmpty()
                        ? "Take all tags away from " + member + "."
                        : "Give " + member + " " + wanted + ", and no other.",
                json ? preview -> preview : null)) {
            return;
        }
        TagsJson all = ask(agent -> agent.put(override.on(path), request, TagsJson.class));
        EnforcementReport report = EnforcementReport.awaitAll(this);
        if (json) {
            printJson(confirmation.addTo(report.addTo(all)));
        } else {
            out().println(member + " has " + wanted + ". " + report.text());
        }
    }
}
