package dev.weft.agent.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.NaturalOrder;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.ShortRef;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.json.LedgerJson;
import dev.weft.agent.http.json.LedgerJson.DisputeJson;
import dev.weft.agent.http.json.MemberJson;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Lists the ledger's entries, or the members at a past time. */
@Command(
        name = "ledger",
        description = "Show who did what and when, or the members at a past time.",
        footer = {
            "",
            "Topics: machines, phones, routes, names, rules, roles, services, availability, bookkeeping. The column KIND",
            "shows the words for --kind. Each time comes from the clock of the entry's author. --at shows what this",
            "machine knew at that time, and what the other side of a partition saw instead.",
            "",
            "Examples:",
            "  weft ledger --no-routine --since yesterday",
            "  weft ledger --about phone",
            "  weft ledger --topic routes,names",
            "  weft ledger --author node3 --kind suspected",
            "  weft ledger --limit 1000 --json",
            "  weft ledger --at \"yesterday 18:00\"",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class LedgerCommand extends WeftCommand {
    private static final int DEFAULT_LIMIT = 100;
    /** The most members of unknown state to list by name; above this, only their count is shown. */
    private static final int MAX_NAMED = 8;

    @Option(names = "--author", paramLabel = "NODE", description = "Only entries of this node: its name or id.")
    private @Nullable String author;

    @Option(
            names = "--about",
            paramLabel = "NAME",
            description = "Only what this member, guest or named host did, or what concerns it.")
    private @Nullable String about;

    @Option(names = "--topic", paramLabel = "TOPIC", split = ",", description = "Only entries about these topics.")
    private @Nullable List<String> topics;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Only entries from this time on.")
    private TimeConverter.@Nullable Moment since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Only entries up to this time.")
    private TimeConverter.@Nullable Moment until;

    @Option(
            names = "--no-routine",
            description = "Leave out suspicions, changes of address and the agents' bookkeeping.")
    private boolean noRoutine;

    @Option(names = "--kind", paramLabel = "KIND", description = "Only entries of this kind.")
    private @Nullable String kind;

    @Option(names = "--limit", paramLabel = "COUNT", description = "How many at most, 1 to 1000 (default: 100).")
    private @Nullable Integer limit;

    @Option(names = "--after", paramLabel = "ENTRY", description = "The first ones after this entry (AUTHOR/SEQUENCE).")
    private @Nullable String after;

    @Option(names = "--before", paramLabel = "ENTRY", description = "The last ones before this entry.")
    private @Nullable String before;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Show the members as this machine saw them then: " + TimeText.EXAMPLES + ".")
    private TimeConverter.@Nullable Moment at;

    @Mixin
    private OutputOptions output;

    /** The output of {@code --at --json}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record PastMembers(
            String at,
            List<MemberJson> members,
            List<NamedNodeJson> unknown,
            List<NamedNodeJson> unseen,
            @Nullable String wholeSince,
            List<DisputeJson> disputes) {}

    @Override
    protected void run() {
        TimeConverter.Moment moment = at;
        if (moment == null) {
            list();
        } else if (noRoutine
                || Stream.of(author, about, topics, since, until, kind, limit, after, before)
                        .anyMatch(Objects::nonNull)) {
            throw new ParameterException(
                    commandLine(),
                    "--at shows members, not entries: it cannot be combined with a filter, --limit, --after or --before");
        } else {
            showPast(moment);
        }
    }

    private void list() {
        Call<LedgerJson> query = Api.ledger()
                .with("author", author)
                .with("kind", kind)
                .with("about", about)
                .with("topic", topics == null ? null : String.join(",", topics))
                .with("since", since == null ? null : since.time())
                .with("until", until == null ? null : end(until))
                .with("routine", noRoutine ? false : null)
                .with("after", after)
                .with("before", before)
                .with("newest", after == null)
                .with("cutOff", true)
                .with("limit", limit == null ? DEFAULT_LIMIT : limit);
        LedgerJson ledger = ask(query);
        if (output.isJson()) {
            printJson(ledger);
            return;
        }
        if (ledger.entries().isEmpty() && ledger.reports().isEmpty()) {
            out().println("no entry matches");
            return;
        }
        Table table = new Table("TIME", "AUTHOR", "ENTRY", "KIND", "WHAT")
                .leavingOut("ENTRY", "KIND")
                .wrapping();
        Deque<LedgerJson.ReportJson> reports = new ArrayDeque<>(ledger.reports());
        for (LedgerJson.EntryJson entry : ledger.entries()) {
            addReports(reports, Instant.parse(entry.time()), table);
            table.add(
                    Table.Cell.of(TimeText.local(entry.time())),
                    Table.Cell.of(entry.authorName()),
                    new Table.Cell(ShortRef.of(entry.entry()), Style.DIM),
                    Table.Cell.of(entry.kind()),
                    new Table.Cell(TimeText.local(entry.text()), entry.counts() ? Style.PLAIN : Style.DIM));
        }
        addReports(reports, Instant.MAX, table);
        table.print(screen());
        int hidden = ledger.total() - ledger.entries().size();
        String earlier = ledger.earlier() == null ? "" : ": --before " + ledger.earlier();
        if (after == null && before == null && hidden > 0) {
            out().println("(" + hidden + " older entries are not shown" + earlier + ")");
        } else if (after == null && ledger.earlier() != null) {
            out().println("(older entries are not shown" + earlier + ")");
        } else if (after != null && ledger.next() != null) {
            out().println("(more follow: --after " + ledger.next() + ")");
        }
    }

    private static void addReports(Deque<LedgerJson.ReportJson> reports, Instant before, Table table) {
        while (!reports.isEmpty() && Instant.parse(reports.getFirst().time()).isBefore(before)) {
            LedgerJson.ReportJson report = reports.removeFirst();
            table.add(
                    Table.Cell.of(TimeText.local(report.time())),
                    Table.Cell.of(report.name()),
                    new Table.Cell("local", Style.DIM),
                    Table.Cell.of("report"),
                    Table.Cell.of(report.text()));
        }
    }

    /** The list shows whole seconds, and a time copied from it should include that entry. */
    private static Instant end(TimeConverter.Moment moment) {
        return moment.shown().isEmpty() ? moment.time() : moment.time().plusMillis(999);
    }

    private Screen screen() {
        return output.screen(this);
    }

    private void showPast(TimeConverter.Moment moment) {
        Instant time = moment.time();
        String shown = moment.shown();
        LedgerJson ledger = ask(Api.ledger().with("at", end(moment)).with("limit", 1));
        List<MemberJson> members = ledger.members() == null ? List.of() : ledger.members();
        List<NamedNodeJson> unknown = ledger.unknown() == null ? List.of() : ledger.unknown();
        List<NamedNodeJson> unseen = ledger.unseen() == null ? List.of() : ledger.unseen();
        List<DisputeJson> disputes = ledger.disputes() == null ? List.of() : ledger.disputes();
        if (output.isJson()) {
            printJson(new PastMembers(time.toString(), members, unknown, unseen, ledger.wholeSince(), disputes));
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
        if (!unseen.isEmpty()) {
            out().println("This machine's journal does not cover that time for " + names(unseen) + ".");
            out().println("In its place stands what all members had signed, on every side of a partition.");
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
