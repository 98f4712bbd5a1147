package dev.weft.agent.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets keys in a settings file, and keeps everything else in it. */
public final class SettingsWriter {
    private SettingsWriter() {}

    /**
     * Replaces the line of each key, or adds one. Creates the file if necessary, readable by the service's user.
     *
     * @param values numbers, or strings that need no escaping
     * @throws IOException if the file cannot be changed; it then stays as it was
     */
    public static void set(Path file, Map<ConfigKey, Object> values) throws IOException {
        boolean exists = Files.exists(file);
        Path target = exists ? file.toRealPath() : file.toAbsolutePath();
        if (exists && !Files.isRegularFile(target)) {
            throw new IOException("it is not a regular file");
        }
        String text = exists ? read(target) : "";
        for (Map.Entry<ConfigKey, Object> value : values.entrySet()) {
            text = with(text, value.getKey(), line(value.getKey(), value.getValue()));
        }
        Path folder = target.resolveSibling("");
        if (Files.notExists(folder)) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Path temporary = target.resolveSibling("." + target.getFileName() + ".new");
        try {
            if (exists) {
                Files.copy(target, temporary, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(temporary, text);
            if (!exists) {
                Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rw-r--r--"));
            }
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** The line that gives a key this value. */
    public static String line(ConfigKey key, Object value) {
        return key.key() + " = " + (value instanceof Number ? value : "\"" + value + "\"");
    }

    /** A new key goes first, because at the end it might become part of a table. */
    private static String with(String text, ConfigKey key, String line) {
        Matcher old = lineOf(key).matcher(text);
        return old.find() ? old.replaceFirst(Matcher.quoteReplacement(line)) : line + "\n" + text;
    }

    /** The keys that a file sets; none if it is missing. */
    public static Set<ConfigKey> keysIn(Path file) throws IOException {
        String text = Files.exists(file) ? read(file) : "";
        return Stream.of(ConfigKey.values())
                .filter(key -> lineOf(key).matcher(text).find())
                .collect(Collectors.toSet());
    }

    private static Pattern lineOf(ConfigKey key) {
        return Pattern.compile("(?m)^[ \\t]*[\"']?" + key.key() + "[\"']?[ \\t]*=.*$");
    }

    private static String read(Path file) throws IOException {
        try {
            return SettingsText.of(Files.readAllBytes(file));
        } catch (SettingsText.WrongEncodingException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
