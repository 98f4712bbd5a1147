package dev.weft.chat.terminal;

import dev.weft.chat.terminal.model.Status;
import java.util.regex.Pattern;

/** The terminal window's title, which shows the unread count. */
final class WindowTitle {
    /** Terminals known to support titles; others might print the escape sequence. */
    private static final Pattern KNOWN =
            Pattern.compile("(xterm|screen|tmux|rxvt|alacritty|foot|kitty|konsole|gnome|vte|wezterm|putty).*");

    private static final String KEEP = "\u001b[22;2t";
    private static final String RESTORE = "\u001b[23;2t";
    private static final String DONE = "\u001b\\";

    private final boolean isKnown;
    private String shown = "";

    WindowTitle(String terminalType) {
        isKnown = KNOWN.matcher(terminalType).matches();
    }

    String begin() {
        return isKnown ? KEEP : "";
    }

    String end() {
        return isKnown ? RESTORE : "";
    }

    /** The escape sequence that updates the title; empty if the title is unchanged or unsupported. */
    String change(Status status) {
        String title = text(status);
        if (!isKnown || title.equals(shown)) {
            return "";
        }
        shown = title;
        return "\u001b]2;" + title + DONE;
    }

    /** The title's text. Names in a status are already sanitized for the terminal. */
    static String text(Status status) {
        String mention = status.mentions() > 0 ? "@" : "";
        String unread = status.unread() > 0 ? "(" + mention + status.unread() + ") " : "";
        return unread + (status.network().isEmpty() ? "Weft" : status.network()) + " chat";
    }
}
