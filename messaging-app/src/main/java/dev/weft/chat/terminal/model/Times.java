package dev.weft.chat.terminal.model;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Formats a date and time, in the one form that commands and the terminal use. */
public final class Times {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private Times() {}

    public static String text(Instant at) {
        return FORMAT.format(at.atZone(ZoneId.systemDefault()));
    }
}
