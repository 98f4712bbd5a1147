package dev.weft.chat.terminal.model;

import java.util.List;

/** A page shown over the conversation until the user dismisses it. */
public record Overlay(String title, List<Line> lines) {

    /**
     * One line before wrapping.
     *
     * @param head the leading label; the text is indented past it
     */
    public record Line(String head, String text) {}
}
