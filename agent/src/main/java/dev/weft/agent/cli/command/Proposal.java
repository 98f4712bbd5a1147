package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import dev.weft.program.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The one flow of a decision: print its difference, ask where that is due, and sign exactly what was printed. */
public final class Proposal<T> {
    /** How often a difference is printed while the network keeps changing it. */
    static final int MAX_PREVIEWS = 5;

    /** Longer than all of the agent's own limits together, so that the agent says what has become of a decision. */
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(3);

    private final DecidingCommand command;
    private final String heading;
    private final Supplier<Call<T>> call;
    private Consumer<PreviewJson> dialog = this::tell;
    private Function<PreviewJson, Object> foreseen = preview -> preview;
    private Predicate<PreviewJson> needsYes = preview -> false;
    private String whyYes = "";
    private UnaryOperator<PreviewJson> abridged = UnaryOperator.identity();
    private String closing = "";
    private @Nullable String undoingVerb = "take-back";
    private boolean isUrgent;
    private @Nullable Call<EnforcementJson> confirmations;
    private @Nullable EnforcementReport report;
    private @Nullable PreviewJson shown;

    Proposal(DecidingCommand command, String heading, Supplier<Call<T>> call) {
        this.command = command;
        this.heading = heading;
        this.call = call;
    }

    /** Asks a user at a terminal. */
    public Proposal<T> asking() {
        return command.yes || !Terminal.is(Terminal.INPUT)
                ? showing(preview -> command.err().println(text(preview)))
                : showing(preview -> ConfirmationPrompt.ask(command.weft().input(), command.err(), text(preview)));
    }

    /** @param given words the difference itself, and throws if the user declines */
    public Proposal<T> showing(Consumer<PreviewJson> given) {
        dialog = given;
        return this;
    }

    /**
     * @param lines what the user will have to do afterwards
     * @param shorter leaves out of the text what they make needless
     */
    public Proposal<T> endingWith(List<String> lines, UnaryOperator<PreviewJson> shorter) {
        closing = lines.stream().map(line -> "\n" + line).collect(Collectors.joining());
        abridged = shorter;
        return this;
    }

    /** Refuses an unattended run for this reason, if the preview passes the test. */
    public Proposal<T> needingYes(Predicate<PreviewJson> when, String reason) {
        needsYes = when;
        whyYes = reason;
        return this;
    }

    /** Signs after the last preview in any case, or a thief could stay in by changing something every second. */
    public Proposal<T> urgent() {
        isUrgent = true;
        return this;
    }

    /**
     * @param verb of the command that undoes what a removed device has decided; null if the user has said what is to
     *     stay
     */
    public Proposal<T> undoneBy(@Nullable String verb) {
        undoingVerb = verb;
        return this;
    }

    /** What {@code --dry-run --json} prints beside the difference. */
    public Proposal<T> foreseeing(Function<PreviewJson, Object> given) {
        foreseen = given;
        return this;
    }

    /** Where the members confirm it. */
    public Proposal<T> confirmedAt(Call<EnforcementJson> given) {
        confirmations = given;
        return this;
    }

    /** Signs, and prints the answer as JSON or with {@code text}. */
    public void then(Consumer<T> text) {
        sign().ifPresent(
                        command.json
                                ? this::printJson
                                : text.andThen(done -> undoing().forEach(command.out()::println)));
    }

    /** The last lines of a result, if decisions from a removed device stay in force. */
    public List<String> undoing() {
        return undoingVerb == null ? List.of() : PreviewText.undoing(shown(), undoingVerb, command);
    }

    /** Returns the agent's answer; empty after a dry run. */
    public Optional<T> sign() {
        for (int round = 1; ; round++) {
            String digest = show();
            if (command.dryRun) {
                return Optional.empty();
            }
            boolean insists = isUrgent && round == MAX_PREVIEWS;
            if (insists) {
                command.err()
                        .println("The network keeps changing, so the outcome may differ from this: see '"
                                + command.command() + " ledger'.");
            }
            Call<T> signing =
                    call.get().with("override", command.override ? true : null).with("digest", insists ? null : digest);
            command.ifAgentIsLost = "No answer came, so it is not known whether this is signed: see '"
                    + command.command() + " ledger'.";
            try {
                T answer = command.ask(signing, ANSWER_WITHIN);
                command.ifAgentIsLost = "The agent has accepted this, but it is not known where this is in force.";
                return Optional.of(answer);
            } catch (RefusedException e) {
                command.ifAgentIsLost = null;
                if (!e.isAbout("digest") || round == MAX_PREVIEWS) {
                    throw e;
                }
                command.err().println("The network has changed meanwhile, so nothing is signed yet.");
            }
        }
    }

    /** Returns the digest of what it has shown. */
    private String show() {
        PreviewJson preview = command.ask(call.get().preview(), ANSWER_WITHIN);
        shown = preview;
        if (command.isUnattended() && needsYes.test(preview)) {
            throw new CliException("nothing was done: without a terminal, this needs --yes, because " + whyYes
                    + ".\nIt would do this: " + text(preview));
        } else if (!command.dryRun) {
            dialog.accept(preview);
        } else if (command.json) {
            printJson(foreseen.apply(preview));
        } else {
            command.out().println(text(preview) + "\nNothing was signed.");
            undoing().forEach(command.out()::println);
        }
        command.err().flush();
        return preview.digest();
    }

    /** A command that asks nobody prints its notes with its result. */
    private void tell(PreviewJson preview) {
        command.err().println(PreviewText.of(heading, preview));
    }

    private String text(PreviewJson preview) {
        return PreviewText.of(heading, abridged.apply(preview))
                + preview.notes().stream().map(note -> "\nNote: " + note + ".").collect(Collectors.joining())
                + closing;
    }

    /** Waits for the members' confirmations, the first time. */
    public EnforcementReport report() {
        if (report == null) {
            report = EnforcementReport.await(
                    command, Objects.requireNonNullElseGet(confirmations, Api::enforcementOfAll));
        }
        return report;
    }

    /** Whether it has signed anything. */
    public boolean hasChanged() {
        return shown().changed();
    }

    private PreviewJson shown() {
        return Objects.requireNonNull(shown);
    }

    /** Prints an answer with the fields that every decision has. */
    public void printJson(Object answer) {
        Map<String, @Nullable Object> common = new LinkedHashMap<>();
        if (confirmations != null && !command.dryRun) {
            common.put("enforcement", report().state());
        }
        common.put("changed", hasChanged());
        common.put("changes", shown().changes());
        common.put("stops", shown().stops());
        common.put("decided", shown().decided());
        ObjectNode all = Json.object(answer);
        common.keySet().removeIf(all::has);
        common.forEach(all::putPOJO);
        command.printJson(all);
    }
}
