package dev.weft.agent.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints name-value lines; long values wrap and stay aligned. */
public final class FieldPrinter {
    private static final int INDENT = 11;

    private final Screen screen;

    public FieldPrinter(Screen screen) {
        this.screen = screen;
    }

    /** Prints unstyled pieces, wrapping only between them; a piece longer than a line is truncated. */
    public void print(String name, String... pieces) {
        print(name, Stream.of(pieces).map(Table.Cell::of).toList(), " ");
    }

    /** Prints a sentence, wrapping between words. */
    public void print(String name, Style style, String sentence) {
        List<Table.Cell> cells = new ArrayList<>();
        for (String word : sentence.split(" ", -1)) {
            cells.add(new Table.Cell(word, style));
        }
        print(name, cells, " ");
    }

    /** Continues the last field with lines that are neither wrapped nor cut, because they are there to be pasted. */
    public void printWhole(List<String> lines) {
        lines.forEach(line -> screen.out().println(" ".repeat(INDENT) + line));
    }

    /** Prints a comma-separated list. */
    public void print(String name, List<Table.Cell> pieces) {
        print(name, pieces, ", ");
    }

    private void print(String name, List<Table.Cell> pieces, String separator) {
        StringBuilder line = new StringBuilder(name).append(" ".repeat(Math.max(1, INDENT - name.length())));
        int room = Math.max(1, screen.width() - INDENT);
        int used = 0;
        String before = "";
        for (Table.Cell piece : pieces) {
            String text = Table.cut(piece.text(), room);
            if (used > 0 && used + before.length() + text.length() > room) {
                line.append(before.stripTrailing());
                screen.out().println(line.toString().stripTrailing());
                line = new StringBuilder(" ".repeat(INDENT));
                used = 0;
                before = "";
            }
            line.append(before).append(piece.style().paint(text, screen.colour()));
            used += before.length() + text.length();
            before = separator;
        }
        screen.out().println(line.toString().stripTrailing());
    }
}
