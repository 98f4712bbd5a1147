package dev.weft.agent.config;

import org.jspecify.annotations.Nullable;

/**
 * One error in a settings file, worded for the user.
 *
 * @param line the line number; 0 if the error concerns the whole file
 * @param key the key as written; null if no key is involved
 * @param value the value as written; null if irrelevant
 * @param cause why it cannot be used
 * @param example a corrected line; null if there is none
 */
public record SettingsFault(
        int line,
        @Nullable String key,
        @Nullable String value,
        String cause,
        @Nullable String example) {
    static final int MAX_SHOWN = 200;
    /** A cause may list every known key. */
    private static final int MAX_CAUSE = 500;

    public SettingsFault {
        key = key == null ? null : shortened(key, MAX_SHOWN);
        value = value == null ? null : shortened(value, MAX_SHOWN);
        cause = shortened(cause, MAX_CAUSE);
    }

    static SettingsFault ofFile(String cause) {
        return ofLine(0, cause);
    }

    static SettingsFault ofLine(int line, String cause) {
        return new SettingsFault(line, null, null, cause, null);
    }

    /** The location and cause in one sentence, without the file name. */
    public String text() {
        String where = line < 1 ? "" : "line " + line + ": ";
        String what = key == null ? "" : value == null ? key + ": " : key + " cannot be " + value + ": ";
        return where + what + cause + (example == null ? "" : "; for example: " + example);
    }

    /** Makes arbitrary file content safe and short enough for a message. */
    static String shortened(String text, int length) {
        String plain = text.replaceAll("\\p{Cntrl}+", " ");
        return plain.length() <= length ? plain : plain.substring(0, length) + "…";
    }
}
