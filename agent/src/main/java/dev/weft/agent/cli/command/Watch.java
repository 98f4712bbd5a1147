package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.cli.text.ErrorText;
import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Prints a page repeatedly (in place on a terminal) until the reader goes away. */
final class Watch {
    private static final String HOME = "\u001b[H";
    private static final String CLEAR_LINE = "\u001b[K";
    private static final String CLEAR_BELOW = "\u001b[J";

    private final UnaryOperator<Screen> resize;
    private Screen screen;
    private final boolean inPlace;
    private final Duration pause;
    private final String title;

    /** @param resize returns the screen with its current size; called after each pause */
    Watch(Screen screen, UnaryOperator<Screen> resize, Duration pause, String title) {
        this.screen = screen;
        this.resize = resize;
        this.inPlace = screen.height() != Screen.UNBOUNDED;
        this.pause = pause;
        this.title = title;
    }

    /** Runs until the reader is gone or a signal arrives. A failed page is retried, unless it is the first. */
    void run(Consumer<Screen> page) {
        String first = render(page);
        if (inPlace) {
            // Scroll the terminal's contents up instead of overwriting them.
            screen.out().print("\n".repeat(screen.height() - 1));
        }
        show(first);
        // True once a write has failed: the reader of a pipe has gone.
        while (!screen.out().checkError()) {
            Surroundings.current().pause(pause.toMillis());
            screen = resize.apply(screen);
            String text;
            try {
                text = render(page);
            } catch (RuntimeException e) {
                text = render(target -> failure(e, target));
            }
            show(text);
        }
    }

    /** Erases the Ctrl-C that the terminal echoed below the page, where the prompt will appear. */
    void end() {
        if (inPlace) {
            screen.out().print("\r" + CLEAR_LINE);
            screen.out().flush();
        }
    }

    private static void failure(RuntimeException e, Screen screen) {
        new FieldPrinter(screen).print("problem", Style.RED, ErrorText.of(e));
        screen.out().println("Trying again.");
    }

    private String render(Consumer<Screen> page) {
        StringWriter text = new StringWriter();
        page.accept(screen.into(new PrintWriter(text)));
        return text.toString();
    }

    private void show(String text) {
        PrintWriter out = screen.out();
        if (!inPlace) {
            out.print(text);
            out.flush();
            return;
        }
        String head = title + ", every " + DurationConverter.text(pause) + "; Ctrl-C ends";
        StringBuilder whole = new StringBuilder(HOME);
        whole.append(Style.DIM.paint(Table.cut(head, screen.width()), screen.colour()))
                .append(CLEAR_LINE)
                .append('\n');
        List<String> lines = text.lines().toList();
        // The last line stays free, or the terminal would scroll.
        int fitting = screen.height() - 2;
        boolean all = lines.size() <= fitting;
        lines.stream()
                .limit(all ? fitting : fitting - 1L)
                .forEach(line -> whole.append(line).append(CLEAR_LINE).append('\n'));
        if (!all) {
            whole.append("… ")
                    .append(lines.size() - fitting + 1)
                    .append(" more lines")
                    .append(CLEAR_LINE)
                    .append('\n');
        }
        out.print(whole.append(CLEAR_BELOW));
        out.flush();
    }
}
