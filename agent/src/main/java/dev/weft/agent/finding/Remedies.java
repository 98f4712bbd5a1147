package dev.weft.agent.finding;

import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;

/** The remedies that several findings and errors share. */
public final class Remedies {
    public static final Remedy REPAIR = Remedy.here("To see the change and make it", "weft doctor --fix");

    public static final Remedy JOIN_AGAIN =
            Remedy.on("an admin", "For a new token", "weft invite").and(Remedy.here("Then", "weft join"));

    private Remedies() {}

    /** The command that gives a setting this value, or a list these values. */
    public static String set(String key, List<String> values) {
        List<String> words = new ArrayList<>(List.of("weft", "config", "set", key));
        words.addAll(values);
        return Remedy.quoted(words);
    }
}
