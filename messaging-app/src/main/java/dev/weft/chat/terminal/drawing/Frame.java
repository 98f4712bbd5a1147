package dev.weft.chat.terminal.drawing;

import java.util.List;
import org.jline.utils.AttributedString;

/** A whole screen: one line per row, none wider than the screen, and the cursor position. */
public record Frame(List<AttributedString> lines, int cursorRow, int cursorColumn) {}
