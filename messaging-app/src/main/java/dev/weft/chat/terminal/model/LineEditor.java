package dev.weft.chat.terminal.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One line of input with its history. A surrogate pair is edited as one character. */
public final class LineEditor {
    static final int MAX_HISTORY = 200;
    /** More than can be sent at once; the daemon enforces the exact limit. */
    static final int MAX_CHARACTERS = 100_000;

    private final List<String> history = new ArrayList<>();
    private StringBuilder text = new StringBuilder();
    private int cursor;
    /** Index of the history line shown; equals the history's size for the line being written. */
    private int place;

    private String unfinished = "";

    public String text() {
        return text.toString();
    }

    /** The cursor position in UTF-16 units, never inside a surrogate pair. */
    public int cursor() {
        return cursor;
    }

    /** Inserts the whole text, or returns false and inserts nothing if the line would be too long. */
    public boolean insert(String typed) {
        if (text.length() + typed.length() > MAX_CHARACTERS) {
            return false;
        }
        text.insert(cursor, typed);
        cursor += typed.length();
        return true;
    }

    public void replace(String line) {
        text = new StringBuilder(line);
        cursor = line.length();
    }

    public void left() {
        cursor = before(cursor);
    }

    public void right() {
        cursor = after(cursor);
    }

    public void home() {
        cursor = 0;
    }

    public void end() {
        cursor = text.length();
    }

    public void deleteBefore() {
        int from = before(cursor);
        text.delete(from, cursor);
        cursor = from;
    }

    public void deleteAfter() {
        text.delete(cursor, after(cursor));
    }

    public void deleteToStart() {
        text.delete(0, cursor);
        cursor = 0;
    }

    public void deleteToEnd() {
        text.delete(cursor, text.length());
    }

    public void deleteWord() {
        int from = cursor;
        while (from > 0 && Character.isWhitespace(text.charAt(from - 1))) {
            from--;
        }
        while (from > 0 && !Character.isWhitespace(text.charAt(from - 1))) {
            from--;
        }
        text.delete(from, cursor);
        cursor = from;
    }

    public void earlier() {
        if (place == 0) {
            return;
        }
        if (place == history.size()) {
            unfinished = text();
        }
        place--;
        replace(history.get(place));
    }

    public void later() {
        if (place == history.size()) {
            return;
        }
        place++;
        replace(place == history.size() ? unfinished : history.get(place));
    }

    /** Empties the history, and leaves the line as it is. */
    public void forget() {
        history.clear();
        place = 0;
    }

    /** Returns the line, adds it to the history and clears the editor. Empty if the line is blank. */
    public Optional<String> enter() {
        // Leading spaces are part of the message.
        String line = text().stripTrailing();
        replace("");
        unfinished = "";
        if (line.isEmpty()) {
            place = history.size();
            return Optional.empty();
        }
        history.remove(line);
        history.add(line);
        if (history.size() > MAX_HISTORY) {
            history.remove(0);
        }
        place = history.size();
        return Optional.of(line);
    }

    private int before(int position) {
        return position == 0 ? 0 : text.offsetByCodePoints(position, -1);
    }

    private int after(int position) {
        return position == text.length() ? position : text.offsetByCodePoints(position, 1);
    }
}
