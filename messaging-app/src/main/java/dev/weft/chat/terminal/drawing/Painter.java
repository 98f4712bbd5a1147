package dev.weft.chat.terminal.drawing;

import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.InfoCmp.Capability;

/**
 * Writes frames to the terminal. Only changed lines are written, each in full. This saves bandwidth on slow
 * connections, and the display never depends on how the terminal rendered an earlier frame.
 */
public final class Painter {
    private final Terminal terminal;
    private List<AttributedString> shown = List.of();

    public Painter(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Clears the screen when its content is unknown, so that the next frame is drawn in full. */
    public void forget() {
        shown = List.of();
        terminal.puts(Capability.clear_screen);
    }

    public void paint(Frame frame, Size size) {
        terminal.puts(Capability.cursor_invisible);
        List<AttributedString> lines = frame.lines();
        for (int row = 0; row < lines.size(); row++) {
            AttributedString line = lines.get(row);
            if (row >= shown.size() || !line.equals(shown.get(row))) {
                terminal.puts(Capability.cursor_address, row, 0);
                terminal.writer().write(line.toAnsi(terminal));
                // After a full line the cursor is still on its last character, which would be erased too.
                if (line.columnLength() < size.getColumns()) {
                    terminal.puts(Capability.clr_eol);
                }
            }
        }
        terminal.puts(Capability.cursor_address, frame.cursorRow(), frame.cursorColumn());
        terminal.puts(Capability.cursor_normal);
        terminal.flush();
        shown = lines;
    }
}
