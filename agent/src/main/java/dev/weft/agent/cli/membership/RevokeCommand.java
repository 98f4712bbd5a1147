package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.cli.text.Query;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.InvitesJson;
import dev.weft.agent.http.json.LedgerJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationPreviewJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.controlplane.Role;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Revokes a member. */
@Command(
        name = "revoke",
        description = "Revoke a member: everybody stops talking to it, for good.",
        footer = {
            "",
            "An owner can revoke anybody, and an admin those who joined through it, directly or indirectly. What it signed",
            "up to the cut counts, what it signs later does not, and whoever it invited after the cut is out too. Without",
            "--cut and --since, everything counts that is known of it now. For a stolen machine, say since when it is not",
            "yours. On a terminal the command asks first, and shows who else is revoked with it.",
            "",
            "Each member drops it as soon as it hears of this. The command waits up to 5 s for them to confirm, and names",
            "those that have not; 'weft rules' does so later.",
            "",
            "Machines that it revoked after the cut stay out, and invites that it withdrew stay withdrawn, for good,",
            "unless --restore names them. --dry-run lists them.",
            "",
            "Examples:",
            "  weft revoke node3",
            "  weft revoke node3 --since \"yesterday 18:00\"",
            "  weft revoke node3 --since \"yesterday 18:00\" --restore node5",
            "  weft revoke --dead-for 30d --dry-run",
            "  weft revoke node3 --cut 12 --yes --json",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class RevokeCommand extends WeftCommand {
    /** The agent's maximum page size; a member has fewer entries that still count. */
    private static final int MAX_ENTRIES = 1_000;

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "Its name, its id or the first 8 characters of it.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--dead-for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Revoke every member that has been dead for this long, such as 30d.")
    private @Nullable Duration deadFor;

    @Option(
            names = "--cut",
            paramLabel = "NUMBER",
            description = "Its last entry that counts; 'weft ledger --author NODE' lists them.")
    private @Nullable Long cut;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Its last entry that counts is the last one not later than this, by its own clock: "
                    + TimeText.EXAMPLES + ".")
    private TimeConverter.@Nullable Moment since;

    @Option(
            names = "--restore",
            paramLabel = "NAME",
            split = ",",
            description =
                    "A machine that it revoked, or an invite that it withdrew, after the cut, and that may return."
                            + " Can be repeated.")
    private @Nullable List<String> restore;

    @Option(names = "--dry-run", description = "Show what would happen, and sign nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        if (cut != null && since != null) {
            throw new ParameterException(commandLine(), "--cut and --since exclude each other");
        }
        if (nodes.isEmpty() == (deadFor == null)) {
            throw new ParameterException(
                    commandLine(),
                    deadFor == null
                            ? "Missing required parameter: 'NODE'"
                            : "name members or use --dead-for, not both");
        }
        if (nodes.size() != 1) {
            if (cut != null || since != null || restore != null) {
                throw new ParameterException(
                        commandLine(), "--cut, --since and --restore are for one member at a time");
            }
            new BulkRevocation(this, dryRun, yes, json).run(nodes, deadFor);
            return;
        }
        String node = nodes.get(0);
        Instant end = since == null ? null : since.time();
        RevocationRequestJson request =
                new RevocationRequestJson(node, cut, end == null ? null : end.toString(), restore);
        RevocationPreviewJson readmissions = readmissions(request);
        if (dryRun) {
            if (json) {
                printJson(readmissions);
            } else {
                out().println(preview(readmissions, end));
                out().println("Nothing was signed.");
            }
            return;
        }
        if (!yes && Terminal.is(Terminal.INPUT)) {
            ConfirmationPrompt.ask(weft().input(), err(), preview(readmissions, end));
        } else {
            err().print(EndingRules.of(this, () -> {
                MemberJson member = member();
                return with(member, invitedSince(member, end));
            }));
            err().flush();
        }
        boolean isOwner = member().role().equals(Role.OWNER.word());
        RevocationJson done = ask(agent -> agent.post("/v1/revocations", request, RevocationJson.class));
        EnforcementReport report = EnforcementReport.await(this);
        if (json) {
            printJson(report.addTo(done));
            return;
        }
        out().println("Revoked " + done.name() + " (" + done.id() + "). " + report.text());
        out().println("What it signed up to its entry " + done.cut() + " counts, nothing after that.");
        out().println(
                        done.alsoOut().isEmpty()
                                ? "Nobody else is out because of it."
                                : "Also revoked, because they joined through its invites after that entry: "
                                        + done.alsoOut().stream()
                                                .map(other -> other.name() + " (" + other.id() + ")")
                                                .collect(Collectors.joining(", ")));
        if (isOwner) {
            out().println("It was an owner. If it is in the wrong hands, make this final: weft recover " + done.id());
        }
        ReadmissionText.after(done).forEach(out()::println);
        out().print(EndingRules.notesAbout(this, done.id()));
        if (!done.openInvites().isEmpty()) {
            out().println(
                            "Invites that it issued before, or joined with, still let machines in. If they may be in the wrong hands:");
            done.openInvites().forEach(name -> out().println("  weft invite withdraw " + name));
        }
    }

    private MemberJson member() {
        return ask(agent -> agent.get("/v1/members/" + piece(nodes.get(0), "member"), MemberJson.class));
    }

    private static List<String> with(MemberJson member, List<String> others) {
        return Stream.concat(Stream.of(member.id(), member.name()), others.stream())
                .toList();
    }

    /** The members that are revoked along with this one. */
    private List<String> invitedSince(MemberJson member, @Nullable Instant end) {
        Instant last = end;
        if (cut != null) {
            String entry = member.id() + "/" + cut;
            Query own = new Query("/v1/ledger").with("author", member.id()).with("limit", MAX_ENTRIES);
            last = ask(agent -> agent.get(own.toString(), LedgerJson.class)).entries().stream()
                    .filter(one -> one.entry().equals(entry))
                    .map(one -> Instant.parse(one.time()))
                    .findFirst()
                    .orElseThrow(() -> new CliException(member.name() + " has no entry " + cut
                            + " here; 'weft ledger --author " + member.name() + "' lists them"));
        }
        return last == null
                ? List.of()
                : Invited.after(ask(agent -> agent.get("/v1/invites", InvitesJson.class)), member.id(), last);
    }

    private RevocationPreviewJson readmissions(RevocationRequestJson request) {
        try {
            return ask(agent -> agent.post("/v1/revocations/preview", request, RevocationPreviewJson.class));
        } catch (RefusedException e) {
            if (e.status() != 404) {
                throw e;
            }
            // Either the member is unknown, which this reports, or the agent is older than the route.
            MemberJson member = member();
            if (cut != null || since != null || restore != null) {
                throw new CliException("the running agent is of an earlier version, and would let those back in whom "
                        + member.name() + " revoked after the cut: restart it first, or revoke without a cut");
            }
            return new RevocationPreviewJson(ReadmissionsJson.NONE, ReadmissionsJson.NONE);
        }
    }

    private String preview(RevocationPreviewJson readmissions, @Nullable Instant end) {
        MemberJson member = member();
        List<String> others = invitedSince(member, end);
        return "Revoke " + member.name() + " (" + member.id() + ", " + member.status()
                + ")? Everybody stops talking to it,"
                + " for good.\n"
                + (since == null || since.shown().isEmpty()
                        ? ""
                        : "This voids everything that it signed after " + since.shown() + ".\n")
                + EndingRules.of(this, () -> with(member, others))
                + ReadmissionText.before(readmissions)
                + (others.isEmpty()
                        ? "Nobody else goes with it."
                        : "Also revoked, because they joined through its later invites: " + String.join(", ", others)
                                + ".");
    }
}
