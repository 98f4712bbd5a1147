package dev.weft.agent.cli.rules;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.PreviewText;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DeadlineConverter.Deadline;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.program.command.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that signs a text of rules, after merging it with what has changed meanwhile. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class SigningCommand extends DecidingCommand {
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

    /** What the text would do, as it was last shown. */
    private RulesCheckJson check;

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

    /**
     * @param name what messages call the text
     * @param base null for the version that the text names, if any
     * @throws CliException if a person declines
     */
    final void sign(String text, String name, @Nullable String base) {
        RulesRequestJson request = request(text, name, base);
        Person person = person();
        check = check(request);
        boolean isMerged = (check.stale() || !check.refusal().isEmpty())
                && (alwaysMerges()
                        || (person != null
                                && person.agrees(String.join("\n", Notes.warnings(check))
                                        + "\nMerge your changes into the permanent rules instead?")));
        if (isMerged) {
            request = merge(request);
            check = check(request);
        }
        if (!dryRun && !check.refusal().isEmpty()) {
            throw new CliException("nothing was signed, because " + check.refusal() + "; see --trial and --merge in '"
                    + command() + " rules apply --help'");
        }

        // What was confirmed, merged or worked out from one version must not replace a later one.
        boolean isPinned = person != null || isMerged || base != null;
        String version = ifVersion == null && isPinned ? check.version() : ifVersion;
        RulesRequestJson edited = request;
        Proposal<RulesJson> proposal = propose(
                        "Sign these rules" + period() + ".",
                        () -> Api.applyRules(request(String.valueOf(edited.text()), name, edited.base())
                                .onlyIf(version, ifNobodyGains)))
                .showing(preview -> show(preview, person))
                .confirmedAt(Api.enforcement());
        proposal.sign().ifPresent(signed -> conclude(proposal));
    }

    /** A trial that ends at a time of day gets shorter while a question stands. */
    private RulesRequestJson request(String text, String name, @Nullable String base) {
        return own.request(text, name, trial == null ? null : trial.left().toSeconds())
                .with(text, base);
    }

    private RulesCheckJson check(RulesRequestJson request) {
        return ask(Api.checkRules(request));
    }

    private RulesRequestJson merge(RulesRequestJson request) {
        RulesDraftJson merged = ask(Api.mergeRules(request));
        if (!merged.clashes().isEmpty()) {
            clashed(merged);
        }
        err().println("Merged with version " + merged.version() + ".");
        return request.with(merged.text(), merged.version());
    }

    /** Rules tell their difference in sentences, which scripts expect on standard output. */
    private void show(PreviewJson preview, @Nullable Person person) {
        check = Objects.requireNonNull(preview.rules());
        if (!check.broken().isEmpty() && !override) {
            // Nobody is asked about what the agent is going to refuse.
            return;
        }
        List<String> cautions = new ArrayList<>(PreviewText.stops(preview));
        cautions.addAll(Notes.warnings(check));
        if (person == null
                || !check.changed()
                || !(alwaysAsks()
                        || !check.gains().isEmpty()
                        || !check.warnings().isEmpty()
                        || !preview.stops().isEmpty())) {
            Notes.effects(check).forEach((json ? err() : out())::println);
            cautions.forEach(err()::println);
            return;
        }
        List<String> lines =
                new ArrayList<>(check.changes().isEmpty() ? List.of("Nobody's access changes.") : List.of());
        lines.addAll(Notes.effects(check));
        lines.addAll(cautions);
        if (!person.agrees(String.join("\n", lines) + "\nSign these rules" + period() + "?")) {
            throw new CliException("nothing was signed");
        }
    }

    private String period() {
        return trial == null ? "" : " " + trial.text();
    }

    private void conclude(Proposal<RulesJson> proposal) {
        if (json) {
            proposal.printJson(
                    new Output(proposal.report().rules(this), check.changed(), check.changes(), check.warnings()));
            return;
        }
        out().println((check.changed() ? "Signed" + period() : "Signed already: nothing changes") + ". "
                + proposal.report().text());
        proposal.report().note().ifPresent(note -> err().println("Warning: " + note));
        if (trial != null) {
            out().println("They lapse automatically unless you run: " + command() + " rules keep");
        }
    }
}
