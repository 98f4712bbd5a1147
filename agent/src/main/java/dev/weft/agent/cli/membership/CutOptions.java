package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.RevocationRequestJson;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Says up to where a revoked member's decisions count. */
final class CutOptions {
    @Option(
            names = "--cut",
            paramLabel = "NUMBER",
            description = "The cutoff, which is its last entry that counts; 'weft ledger --author NODE' lists them.")
    private @Nullable Long cut;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Cancel what it signed later, by its own clock, and undo what it decided in a console: "
                    + TimeText.EXAMPLES + ".")
    private TimeConverter.@Nullable Moment since;

    @Option(
            names = "--restore",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Something that it removed after the cutoff, and that may return; --dry-run lists the names. Can be repeated.")
    private @Nullable List<String> restore;

    boolean isGiven() {
        return cut != null || since != null || restore != null;
    }

    boolean hasTime() {
        return since != null;
    }

    RevocationRequestJson request(String node, WeftCommand command) {
        if (cut != null && since != null) {
            throw new ParameterException(command.commandLine(), "--cut and --since exclude each other");
        }
        return new RevocationRequestJson(
                node, cut, since == null ? null : since.time().toString(), restore);
    }

    /** A line for a user who has not said since when the machine is in the wrong hands. */
    String advice() {
        return cut != null || since != null
                ? ""
                : "\nIf it was stolen, add --since TIME: otherwise all that it has decided until now stays.";
    }

    /** A line that repeats the time as it was understood; empty if there is no doubt. */
    String text() {
        return since == null || since.shown().isEmpty()
                ? ""
                : "\nThis cancels everything that it decided after " + since.shown() + ".";
    }
}
