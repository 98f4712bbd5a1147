package dev.weft.chat.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file offered in a text, written as a link: {@code [backup.log](weft-file:HASH/SIZE)}. Programs without file support
 * show its name.
 *
 * @param name the sender's name for the file, without a path or brackets
 * @param hash SHA-256 of its content, in 64 hexadecimal digits
 * @param size in bytes
 */
public record FileLink(String name, String hash, long size) {
    /** A substring of every text that offers a file. */
    public static final String SIGN = "](weft-file:";

    public static final int MAX_IN_A_TEXT = 10;
    static final int MAX_NAME_CHARACTERS = 200;

    private static final Pattern FORM = Pattern.compile("\\[([^\\[\\]/\\\\\\p{Cntrl}]{1," + MAX_NAME_CHARACTERS
            + "})\\]\\(weft-file:([0-9a-f]{64})/([0-9]{1,15})\\)");

    private static final Pattern WITH_LINE_BREAK = Pattern.compile("\\n?" + FORM.pattern());
    private static final String[] UNITS = {"bytes", "kB", "MB", "GB", "TB"};

    public static List<FileLink> in(String text) {
        List<FileLink> links = new ArrayList<>();
        if (text.contains(SIGN)) {
            Matcher found = FORM.matcher(text);
            while (found.find() && links.size() < MAX_IN_A_TEXT) {
                links.add(new FileLink(found.group(1), found.group(2), Long.parseLong(found.group(3))));
            }
        }
        return links;
    }

    /** The text with each link replaced by the file's name and size. */
    public static String readable(String text) {
        return text.contains(SIGN)
                ? FORM.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                "[" + found.group(1) + ", " + size(Long.parseLong(found.group(3))) + "]"))
                : text;
    }

    /** The text with each link replaced by the file's name. */
    public static String named(String text) {
        return text.contains(SIGN) ? FORM.matcher(text).replaceAll(" $1 ") : text;
    }

    /** The text, followed by those of the links that it lacks. */
    public static String appended(String text, List<FileLink> links) {
        return Stream.concat(
                        Stream.of(text), links.stream().map(FileLink::toString).filter(link -> !text.contains(link)))
                .collect(Collectors.joining("\n"));
    }

    /** The text without its links. */
    public static String without(String text) {
        return text.contains(SIGN)
                ? WITH_LINE_BREAK.matcher(text).replaceAll("").strip()
                : text;
    }

    /** Sanitizes an arbitrary name into a file name that any machine can use. */
    public static String nameOf(String typed) {
        String last = typed.substring(Math.max(typed.lastIndexOf('/'), typed.lastIndexOf('\\')) + 1);
        String name = SafeText.line(last).replaceAll("[\\[\\]/\\\\]", "_").strip();
        int end = Math.min(name.length(), MAX_NAME_CHARACTERS);
        boolean splitsCharacter = end < name.length() && Character.isLowSurrogate(name.charAt(end));
        String fitting = name.substring(0, splitsCharacter ? end - 1 : end);
        return fitting.isEmpty() || fitting.matches("\\.+") ? "file" : fitting;
    }

    /** Formats a size in human-readable units. */
    public static String size(long bytes) {
        double amount = bytes;
        int unit = 0;
        while (amount >= 999.5 && unit < UNITS.length - 1) {
            amount /= 1_000;
            unit++;
        }
        String number = unit == 0 || amount >= 9.95
                ? Long.toString(Math.round(amount))
                : String.format(Locale.ROOT, "%.1f", amount);
        return number + " " + UNITS[unit];
    }

    @Override
    public String toString() {
        return "[" + name + SIGN + hash + "/" + size + ")";
    }
}
