package dev.weft.agent.cli.inventory;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A command that reads a part of an inventory, changes what differs, and reports the rest. Whatever goes wrong is in
 * the report, with the exit code 1: the role takes 2 for a version that lacks these commands.
 */
abstract class MatchCommand<T> extends DecidingCommand {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Wait this long for what is pending, and then fail. Without it, that is only listed.")
    private @Nullable Duration patience;

    final Report report = new Report();
    private final Class<T> type;

    MatchCommand(Class<T> type) {
        this.type = type;
    }

    /** Runs before anything is changed. */
    void requireValid(T wanted) {}

    /** Is called again while something is pending. */
    abstract void match(T wanted);

    /** Runs last, also after a failure. */
    void conclude() {}

    @Override
    protected final void run() {
        report.attempt("the inventory", () -> {
            T wanted = Input.read(weft().input(), type);
            requireValid(wanted);
            repeat(wanted);
        });
        report.attempt("this machine", this::conclude);
        if (json) {
            printJson(report.json());
        } else {
            report.print(report.facts.has("token") ? err() : out(), err(), dryRun);
        }
        if (!report.differences.isEmpty()) {
            endWith(ExitCode.FAILED);
        }
    }

    private void repeat(T wanted) {
        Clock clock = Clock.system();
        long start = clock.monotonicMillis();
        report.attempt("this machine", () -> match(wanted));
        while (patience != null && !report.pending.isEmpty()) {
            if (clock.monotonicMillis() - start >= patience.toMillis()) {
                report.giveUpWaiting();
                return;
            }
            Surroundings.current().pause(PAUSE.toMillis());
            report.forgetFindings(dryRun);
            report.attempt("this machine", () -> match(wanted));
        }
    }

    final boolean isDryRun() {
        return dryRun;
    }

    /** Does something that needs no signature. */
    final void change(String text, Runnable work) {
        if (!dryRun) {
            work.run();
        }
        report.changes.add(text);
    }

    /** Signs a decision, unless it holds already. Returns the agent's answer if it has signed. */
    final <A> Optional<A> decide(String text, Call<A> call) {
        PreviewJson preview = ask(call.preview());
        if (!preview.changed()) {
            return Optional.empty();
        }
        RulesCheckJson rules = preview.rules();
        if (rules != null && !rules.broken().isEmpty() && !override) {
            throw new CliException("they would break what the rules expect, which needs weft_rules_override: "
                    + rules.broken().stream()
                            .map(RulesCheckJson.FaultJson::message)
                            .collect(Collectors.joining("; ")));
        }
        Optional<A> answer = dryRun
                ? Optional.empty()
                : propose(text, call).showing(shown -> {}).sign();
        report.changes.add(text);
        preview.stops().forEach(stop -> report.warnings.add("This stops working: " + stop.text()));
        report.warnings.addAll(preview.notes());
        if (rules != null) {
            rules.changes().forEach(change -> report.changes.add(change.text()));
        }
        return answer;
    }
}
