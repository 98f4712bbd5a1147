package dev.weft.agent.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.NaturalOrder;
import dev.weft.agent.cli.text.Query;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.ShortRef;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.json.LedgerJson;
import dev.weft.agent.http.json.LedgerJson.DisputeJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.NamedNodeJson;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Lists the ledger's entries, or the members at a past time. */
@Command(
        name = "ledger",
        description = "Show the network's history, or the members at a past time.",
        footer = {
            "",
            "Kinds: genesis, admission, invite-issued, invite-withdrawn, announced, left, suspected, dead, revoked,",
            "checkpoint, clock-was-ahead, access-rules; kind-N for one that this version does not know. Each time comes",
            "from the clock of the entry's author. --at shows what this machine knew at that time, and what the other",
            "side of a partition saw instead.",
            "",
            "Examples:",
            "  weft ledger --author node3 --kind suspected",
            "  weft ledger --limit 1000 --json",
            "  weft ledger --at \"yesterday 18:00\"",
        })
final class LedgerCommand extends WeftCommand {
    private static final int DEFAULT_LIMIT = 100;
    /** The most members of unknown state to list by name; above this, only their count is shown. */
    private static final int MAX_NAMED = 8;

    @Option(names = "--author", paramLabel = "NODE", description = "Only entries of this node: its name or id.")
    private @Nullable String author;

    @Option(names = "--kind", paramLabel = "KIND", description = "Only entries of this kind.")
    private @Nullable String kind;

    @Option(names = "--limit", paramLabel = "COUNT", description = "How many at most, 1 to 1000 (default: 100).")
    private @Nullable Integer limit;

    @Option(names = "--after", paramLabel = "ENTRY", description = "The first ones after this entry (AUTHOR/SEQUENCE).")
    private @Nullable String after;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Show the members as this machine saw them then: " + TimeText.EXAMPLES + ".")
    private TimeConverter.@Nullable Moment at;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--no-color", description = "No colours, even on a terminal.")
    private boolean noColour;

    /** The output of {@code --at --json}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record PastMembers(
            String at,
            List<MemberJson> members,
            List<NamedNodeJson> unknown,
            @Nullable String wholeSince,
            List<DisputeJson> disputes) {}

    @Override
    protected void run() {
        TimeConverter.Moment moment = at;
        if (moment == null) {
            list();
        } else if (author != null || kind != null || limit != null || after != null) {
            throw new ParameterException(
                    commandLine(),
                    "--at shows members, not entries: it cannot be combined with --author, --kind, --limit or --after");
        } else {
            showPast(moment.time(), moment.shown());
        }
    }

    private void list() {
        String path = new Query("/v1/ledger")
                .with("author", author)
                .with("kind", kind)
                .with("after", after)
                .with("newest", after == null)
                .with("limit", limit == null ? DEFAULT_LIMIT : limit)
                .toString();
        LedgerJson ledger = ask(agent -> agent.get(path, LedgerJson.class));
        if (json) {
            printJson(ledger);
            return;
        }
        Table table = new Table("TIME", "AUTHOR", "ENTRY", "KIND", "WHAT")
                .leavingOut("ENTRY", "KIND")
                .wrapping();
        ledger.entries()
                .forEach(entry -> table.add(
                        Table.Cell.of(TimeText.local(entry.time())),
                        Table.Cell.of(entry.authorName()),
                        new Table.Cell(ShortRef.of(entry.entry()), Style.DIM),
                        Table.Cell.of(entry.kind()),
                        Table.Cell.of(TimeText.local(entry.text()))));
        table.print(screen());
        int hidden = ledger.total() - ledger.entries().size();
        if (after == null && hidden > 0) {
            out().println("(" + hidden + " older entries are not shown; --limit, --author and --kind find them)");
        } else if (ledger.next() != null) {
            out().println("(more follow: --after " + ledger.next() + ")");
        }
    }

    private Screen screen() {
        return Screen.of(out(), noColour, weft().environment());
    }

    private void showPast(Instant time, String shown) {
        // The list shows whole seconds, and a time copied from it should include that entry.
        Instant end = shown.isEmpty() ? time : time.plusMillis(999);
        String path = new Query("/v1/ledger").with("at", end).with("limit", 1).toString();
        LedgerJson ledger = ask(agent -> agent.get(path, LedgerJson.class));
        List<MemberJson> members = ledger.members() == null ? List.of() : ledger.members();
        List<NamedNodeJson> unknown = ledger.unknown() == null ? List.of() : ledger.unknown();
        List<DisputeJson> disputes = ledger.disputes() == null ? List.of() : ledger.disputes();
        if (json) {
            printJson(new PastMembers(time.toString(), members, unknown, ledger.wholeSince(), disputes));
            return;
        }
        if (!shown.isEmpty()) {
            out().println("At " + shown + ":");
        }
        if (!members.isEmpty()) {
            MembersCommand.print(members, false, screen());
        } else if (unknown.isEmpty()) {
            out().println(TimeText.local("the network had no members at " + time));
        }
        if (!disputes.isEmpty()) {
            out().println("Other members saw it differently; this machine learned that only later:");
            disputes.stream()
                    .sorted(Comparator.comparing(DisputeJson::name, NaturalOrder.INSTANCE))
                    .forEach(dispute -> out().println("  " + dispute.name() + " was " + dispute.status() + " for "
                            + names(dispute.by())));
        }
        if (ledger.wholeSince() != null) {
            out().println(TimeText.local("The history before " + ledger.wholeSince() + " is incomplete."));
            out().println(
                            unknown.isEmpty()
                                    ? "The statuses above are not affected."
                                    : "Members whose status at that time is no longer known: " + names(unknown) + ".");
        }
    }

    private static String names(List<NamedNodeJson> nodes) {
        return nodes.size() > MAX_NAMED
                ? nodes.size() + " others"
                : nodes.stream()
                        .map(NamedNodeJson::name)
                        .sorted(NaturalOrder.INSTANCE)
                        .collect(Collectors.joining(", "));
    }
}
