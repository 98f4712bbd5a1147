package dev.weft.agent.config;

import dev.weft.agent.finding.Remedies;
import dev.weft.program.command.Remedy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One error in a settings file, worded for the user.
 *
 * @param line the line number; 0 if the error concerns the whole file
 * @param key the key as written; null if no key is involved
 * @param value the value as written; null if irrelevant
 * @param cause why it cannot be used
 * @param example a corrected line; null if there is none
 * @param step mends it; null if that takes an editor
 */
public record SettingsFault(
        int line,
        @Nullable String key,
        @Nullable String value,
        String cause,
        @Nullable String example,
        Remedy.@Nullable Step step) {
    static final int MAX_SHOWN = 200;
    /** A cause may list every known key. */
    private static final int MAX_CAUSE = 500;

    public SettingsFault {
        key = key == null ? null : shortened(key, MAX_SHOWN);
        value = value == null ? null : shortened(value, MAX_SHOWN);
        cause = shortened(cause, MAX_CAUSE);
    }

    /** About one key, which a command can give the example's value, or else take out. */
    static SettingsFault ofKey(int line, String key, @Nullable String value, String cause, @Nullable String example) {
        return new SettingsFault(line, key, value, cause, example, mending(line, key, example));
    }

    static Remedy.@Nullable Step mending(int line, String key, @Nullable String example) {
        ConfigKey known = ConfigKey.of(key).orElse(null);
        if (known == ConfigKey.RULES || !key.matches("\\w[\\w-]{0,63}")) {
            return null;
        }
        List<String> words = known == null || example == null
                ? List.of()
                : TomlTable.elements(TomlText.parse(example, false).root().path(known.key())).stream()
                        .map(JsonNode::asString)
                        .toList();
        return known == null || words.isEmpty()
                ? new Remedy.Step("To take line " + line + " out", "", "weft config unset " + key)
                : new Remedy.Step("To correct line " + line, "", Remedies.set(known.key(), words));
    }

    static SettingsFault ofFile(String cause) {
        return ofLine(0, cause);
    }

    static SettingsFault ofLine(int line, String cause) {
        return new SettingsFault(line, null, null, cause, null, null);
    }

    /** The location and cause in one sentence, without the file name. */
    public String text() {
        return (line < 1 ? "" : "line " + line + ": ")
                + withoutPlace()
                + (example == null ? "" : "; for example: " + example);
    }

    /** For a value that is in no file yet. */
    public String withoutPlace() {
        return (key == null ? "" : value == null ? key + ": " : key + " cannot be " + value + ": ") + cause;
    }

    /** Makes arbitrary file content safe and short enough for a message. */
    static String shortened(String text, int length) {
        String plain = text.replaceAll("\\p{Cntrl}+", " ");
        return plain.length() <= length ? plain : plain.substring(0, length) + "…";
    }
}
