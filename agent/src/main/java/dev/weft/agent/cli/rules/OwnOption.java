package dev.weft.agent.cli.rules;

import dev.weft.agent.http.client.Call;
import dev.weft.agent.rules.RulesRequestJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects which rules a command is about. */
final class OwnOption {
    @Option(
            names = "--own",
            description = "On an owner: the rules for those who joined through it, instead of the network's.")
    private boolean own;

    private @Nullable Boolean value() {
        return own ? Boolean.TRUE : null;
    }

    /** The option as it was typed, with a space after it. */
    String words() {
        return own ? "--own " : "";
    }

    <T> Call<T> on(Call<T> call) {
        return call.with("own", value());
    }

    /** @param file what messages call the text */
    RulesRequestJson request(String text, String file, @Nullable Long trialSeconds) {
        return new RulesRequestJson(text, file, trialSeconds, value(), null, null, null);
    }
}
