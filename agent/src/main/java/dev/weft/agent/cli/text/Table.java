package dev.weft.agent.cli.text;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Aligned columns separated by two spaces. If they do not fit, the least important are omitted and named in a line
 * below; after that, the last column is truncated or wrapped.
 */
public final class Table {
    private static final String GAP = "  ";
    private static final String CUT = "…";
    /** Other columns are omitted to give a wrapping column this width. */
    private static final int READABLE = 40;
    /** With less room than this, the wrapping column gets its own lines. */
    private static final int MIN_ROOM = 20;

    private static final int INDENT = 4;

    /**
     * One cell.
     *
     * @param text must not contain control characters that came from another machine
     * @param style how it looks
     */
    public record Cell(String text, Style style) {
        public static Cell of(String text) {
            return new Cell(text, Style.PLAIN);
        }
    }

    private final List<List<Cell>> rows = new ArrayList<>();
    private List<String> expendable = List.of();
    private boolean wrapping;

    public Table(String... headings) {
        rows.add(Stream.of(headings)
                .map(heading -> new Cell(heading, Style.BOLD))
                .toList());
    }

    /** Sets the columns that may be omitted, least important first. */
    public Table leavingOut(String... headings) {
        expendable = List.of(headings);
        return this;
    }

    /** Wraps the last column, which holds sentences. */
    public Table wrapping() {
        wrapping = true;
        return this;
    }

    public void add(Cell... cells) {
        rows.add(List.of(cells));
    }

    /** Prints the table and names any omitted columns. */
    public void print(Screen screen) {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        for (List<Cell> row : rows) {
            for (int column = 0; column < columns; column++) {
                widths[column] = Math.max(widths[column], row.get(column).text().length());
            }
        }
        if (wrapping) {
            widths[columns - 1] = Math.min(widths[columns - 1], READABLE);
        }
        Set<Integer> shown = shown(widths, screen.width());
        for (List<Cell> row : rows) {
            if (wrapping) {
                printWrapped(row, widths, shown, screen);
            } else {
                screen.out().println(line(row, widths, shown, screen));
            }
        }
        String leftOut = IntStream.range(0, columns)
                .filter(column -> !shown.contains(column))
                .mapToObj(column -> rows.get(0).get(column).text())
                .collect(Collectors.joining(", "));
        if (!leftOut.isEmpty()) {
            String hint = "(--wide shows " + leftOut + ")";
            screen.out().println(Style.DIM.paint(cut(hint, screen.width()), screen.colour()));
        }
    }

    private static void printWrapped(List<Cell> row, int[] widths, Set<Integer> shown, Screen screen) {
        int last = widths.length - 1;
        Set<Integer> others = new LinkedHashSet<>(shown);
        others.remove(last);
        StringBuilder line = new StringBuilder(line(row, widths, others, screen));
        long begin = lineLength(widths, others) + GAP.length();
        boolean beside = screen.width() - begin >= MIN_ROOM;
        int indent = beside ? (int) begin : INDENT;
        if (beside) {
            int used = others.stream()
                    .map(row::get)
                    .mapToInt(cell ->
                            cell.style().paint(cell.text(), screen.colour()).length()
                                    - cell.text().length())
                    .sum();
            line.append(" ".repeat(Math.max(0, indent + used - line.length())));
        } else {
            screen.out().println(line);
            line = new StringBuilder(" ".repeat(indent));
        }
        Cell cell = row.get(last);
        for (String piece : wrapped(cell.text(), Math.max(1, screen.width() - indent))) {
            line.append(cell.style().paint(piece, screen.colour()));
            screen.out().println(line.toString().stripTrailing());
            line = new StringBuilder(" ".repeat(indent));
        }
    }

    /** Wraps between words; a word longer than a line is split. */
    static List<String> wrapped(String text, int width) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > width) {
            int blank = rest.lastIndexOf(' ', width);
            int end = blank < 1 ? width : blank;
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines;
    }

    private Set<Integer> shown(int[] widths, int width) {
        Set<Integer> shown =
                IntStream.range(0, widths.length).boxed().collect(Collectors.toCollection(LinkedHashSet::new));
        List<String> headings = rows.get(0).stream().map(Cell::text).toList();
        for (String heading : expendable) {
            if (lineLength(widths, shown) > width) {
                shown.remove(headings.indexOf(heading));
            }
        }
        return shown;
    }

    private static long lineLength(int[] widths, Set<Integer> shown) {
        return shown.stream().mapToLong(column -> widths[column] + GAP.length()).sum() - GAP.length();
    }

    private static String line(List<Cell> row, int[] widths, Set<Integer> shown, Screen screen) {
        StringBuilder line = new StringBuilder();
        int length = 0;
        int left = shown.size();
        for (int column : shown) {
            left--;
            Cell cell = row.get(column);
            String text = cut(cell.text(), screen.width() - length);
            line.append(cell.style().paint(text, screen.colour()));
            length += text.length();
            if (left > 0) {
                String gap = " ".repeat(widths[column] - Math.min(widths[column], text.length())) + GAP;
                String fitting = gap.substring(0, Math.max(0, Math.min(gap.length(), screen.width() - length)));
                line.append(fitting);
                length += fitting.length();
            }
        }
        return line.toString().stripTrailing();
    }

    public static String cut(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return length < 1 ? "" : text.substring(0, length - 1) + CUT;
    }
}
