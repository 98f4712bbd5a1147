package dev.weft.agent.cli.rules;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.OverrideOption;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DeadlineConverter.Deadline;
import dev.weft.agent.cli.text.Query;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.program.command.CliException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that signs a text of rules: it checks, shows what changes, asks, signs and reports. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class SigningCommand extends WeftCommand {
    @Mixin
    OwnOption own;

    @Option(
            names = "--trial",
            paramLabel = "TIME",
            converter = DeadlineConverter.class,
            description = "They lapse then, such as in 5m or at 18:00, unless you run 'weft rules keep'.")
    @Nullable
    Deadline trial;

    @Option(
            names = "--if-version",
            paramLabel = "VERSION",
            description = "Sign only if the rules are unchanged since this version.")
    private @Nullable String ifVersion;

    @Option(names = "--if-nobody-gains", description = "Sign only if nobody gains access.")
    private boolean ifNobodyGains;

    @Mixin
    private OverrideOption override;

    @Option(names = "--dry-run", description = "Show what would change, and sign nothing.")
    boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** The output of {@code --json}. */
    record Output(
            @JsonUnwrapped Object rules,
            boolean changed,
            List<RulesCheckJson.ChangeJson> changes,
            List<String> warnings) {}

    /** Whether a person is also asked about a change that only closes. */
    boolean alwaysAsks() {
        return true;
    }

    /** Whether changes that were signed meanwhile are merged without a question. */
    boolean alwaysMerges() {
        return false;
    }

    /** Fails, unless a person can resolve the clashes of a merge here. */
    void clashed(RulesDraftJson merged) {
        throw new CliException("nothing was signed, because two changes clash; resolve that with '" + command()
                + " rules edit" + editArgument() + "':\n  " + String.join("\n  ", merged.clashes()));
    }

    String editArgument() {
        return "";
    }

    final @Nullable Person person() {
        return yes || dryRun ? null : Person.at(this);
    }

    final RulesDraftJson draft(Query query) {
        return ask(agent -> agent.get(query.toString(), RulesDraftJson.class));
    }

    /**
     * @param name what messages call the text
     * @param base null for the version that the text names, if any
     * @return false if a person has declined
     */
    final boolean sign(String text, String name, @Nullable String base) {
        RulesRequestJson request = request(text, name, base);
        Person person = person();
        RulesCheckJson check = check(request);
        boolean isMerged = (check.stale() || !check.refusal().isEmpty())
                && (alwaysMerges()
                        || (person != null
                                && person.agrees(String.join("\n", Notes.warnings(check))
                                        + "\nMerge your changes into the permanent rules instead?")));
        if (isMerged) {
            request = merge(request);
            check = check(request);
        }
        if (dryRun) {
            DryRunOptions.preview(
                    this,
                    "Sign these rules" + period() + "?",
                    json,
                    "/v1/rules",
                    request.onlyIf(ifVersion, ifNobodyGains));
            return true;
        } else if (!check.refusal().isEmpty()) {
            throw new CliException("nothing was signed, because " + check.refusal() + "; see --trial and --merge in '"
                    + command() + " rules apply --help'");
        }
        boolean asks = person != null && needsConsent(check);
        if (person != null && asks && !person.agrees(question(check))) {
            return false;
        } else if (!asks && (check.broken().isEmpty() || override.isGiven())) {
            if (!json) {
                Notes.effects(check).forEach(out()::println);
            }
            Notes.warnings(check).forEach(err()::println);
            err().flush();
        }
        // What was confirmed, merged or worked out from one version must not replace a later one.
        boolean isPinned =
                (person != null || isMerged || base != null) && !check.version().isEmpty();
        commit(
                request(String.valueOf(request.text()), name, request.base())
                        .onlyIf(ifVersion == null && isPinned ? check.version() : ifVersion, ifNobodyGains),
                check);
        return true;
    }

    final void signOrFail(String text, String name, @Nullable String base) {
        if (!sign(text, name, base)) {
            throw new CliException("nothing was signed");
        }
    }

    /** A trial that ends at a time of day gets shorter while a question stands. */
    private RulesRequestJson request(String text, String name, @Nullable String base) {
        return own.request(text, name, trial == null ? null : trial.left().toSeconds())
                .with(text, base);
    }

    private RulesCheckJson check(RulesRequestJson request) {
        return ask(agent -> agent.post("/v1/rules/check", request, RulesCheckJson.class));
    }

    private RulesRequestJson merge(RulesRequestJson request) {
        RulesDraftJson merged = ask(agent -> agent.post("/v1/rules/merge", request, RulesDraftJson.class));
        if (!merged.clashes().isEmpty()) {
            clashed(merged);
        }
        err().println("Merged with version " + merged.version() + ".");
        return request.with(merged.text(), merged.version());
    }

    /** Nobody is asked about what the agent is going to refuse. */
    private boolean needsConsent(RulesCheckJson check) {
        return isChange(check)
                && (check.broken().isEmpty() || override.isGiven())
                && (alwaysAsks()
                        || !check.gains().isEmpty()
                        || !check.warnings().isEmpty());
    }

    /** An older agent does not say, and always signs. */
    private static boolean isChange(RulesCheckJson check) {
        return check.changed() || check.version().isEmpty();
    }

    private String question(RulesCheckJson check) {
        List<String> lines =
                new ArrayList<>(check.changes().isEmpty() ? List.of("Nobody's access changes.") : List.of());
        lines.addAll(Notes.effects(check));
        lines.addAll(Notes.warnings(check));
        return String.join("\n", lines) + "\nSign these rules" + period() + "?";
    }

    private String period() {
        return trial == null ? "" : " " + trial.text();
    }

    private void commit(RulesRequestJson request, RulesCheckJson check) {
        ask(agent -> agent.post(override.on("/v1/rules"), request, RulesJson.class));
        EnforcementReport report = EnforcementReport.await(this);
        if (json) {
            printJson(new Output(report.addTo(report.rules(this)), isChange(check), check.changes(), check.warnings()));
            return;
        }
        out().println((isChange(check) ? "Signed" + period() : "Signed already: nothing changes") + ". "
                + report.text());
        if (trial != null) {
            out().println("They lapse automatically unless you run: " + command() + " rules keep");
        }
    }
}
