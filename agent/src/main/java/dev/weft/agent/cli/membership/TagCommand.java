package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.TagsJson;
import dev.weft.agent.http.json.TagsJson.HolderJson;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists the tags. */
@Command(
        name = "tag",
        description = "List the tags, or set those of a member or a guest.",
        subcommands = TagSetCommand.class,
        footer = {
            "",
            "Access rules call all who have the tag NAME tag:NAME.",
            "",
            "Examples:",
            "  weft tag",
            "  weft tag set node2 servers",
        })
public final class TagCommand extends TableCommand {
    @Override
    protected void run() {
        TagsJson tags = ask(Api.tags());
        if (output.isJson()) {
            printJson(tags);
        } else if (tags.tags().isEmpty()) {
            out().println("There are no tags. An owner gives one with: " + command() + " tag set MEMBER TAG");
        } else {
            Table table = new Table("TAG", "USED BY RULES", "HELD BY");
            tags.tags()
                    .forEach(tag -> table.add(
                            Table.Cell.of(tag.name()),
                            Table.Cell.of(tag.used() ? "yes" : "no"),
                            Table.Cell.of(
                                    tag.holders().isEmpty()
                                            ? "nobody"
                                            : tag.holders().stream()
                                                    .map(TagCommand::text)
                                                    .collect(Collectors.joining(", ")))));
            table.print(output.screen(this));
        }
    }

    private static String text(HolderJson holder) {
        return holder.name() + (holder.source().equals(HolderJson.RULES) ? "" : " (" + holder.source() + ")");
    }
}
