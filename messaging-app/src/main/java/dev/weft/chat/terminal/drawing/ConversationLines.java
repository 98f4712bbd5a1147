package dev.weft.chat.terminal.drawing;

import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.terminal.model.ScreenState;
import dev.weft.chat.terminal.model.Words;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;

/** The loaded conversation, rendered as lines. */
final class ConversationLines {
    private final List<AttributedString> lines = new ArrayList<>();
    /** For each line, the position of the item that ends there, or an empty string. */
    private final List<String> ends = new ArrayList<>();

    private int afterAnchor;
    private int newLine = -1;

    ConversationLines(ScreenState screenState, int columns, ZoneId zone) {
        List<Item> items = folded(screenState.items(), zone);
        ItemLines of = new ItemLines(screenState, items, columns, zone);
        String day = "";
        int atAnchor = 0;
        for (Item item : items) {
            if (!of.day(item).equals(day)) {
                day = of.day(item);
                lines.add(of.rule(day, Paint.FAINT));
            }
            if (item.order().equals(screenState.newFrom)) {
                newLine = lines.size();
                lines.add(of.rule("new", Paint.FRESH));
            }
            lines.addAll(of.of(item));
            while (ends.size() < lines.size() - 1) {
                ends.add("");
            }
            ends.add(item.order());
            if (screenState.anchor == null || item.order().compareTo(screenState.anchor) <= 0) {
                atAnchor = lines.size();
            }
        }
        afterAnchor = lines.size() - atAnchor;
        if (items.isEmpty() && screenState.connected) {
            String words = Words.cut("No messages yet.", columns, Glyphs.CUT);
            lines.add(Paint.text(words, Paint.FAINT));
        }
    }

    /** Folds consecutive membership changes into one line. */
    private static List<Item> folded(List<Item> items, ZoneId zone) {
        List<Item> folded = new ArrayList<>();
        MembershipSummary changes = new MembershipSummary();
        for (Item item : items) {
            Item before = folded.isEmpty() ? null : folded.get(folded.size() - 1);
            boolean isNext = before != null
                    && item.kind() == Item.Kind.MEMBERSHIP
                    && changes.size() > 0
                    && LocalDate.ofInstant(before.at(), zone).equals(LocalDate.ofInstant(item.at(), zone));
            if (!isNext) {
                changes = new MembershipSummary();
            }
            if (item.kind() == Item.Kind.MEMBERSHIP) {
                changes.add(item.author(), item.state());
            }
            if (isNext) {
                folded.set(folded.size() - 1, item.asNote(changes.text()));
            } else {
                folded.add(item);
            }
        }
        return folded;
    }

    List<AttributedString> lines() {
        return lines;
    }

    /** Number of the line above the first new item; -1 when there is none. */
    int newLine() {
        return newLine;
    }

    /** The positions of the first and last items that end within these lines; empty if none does. */
    List<String> endingIn(int from, int to) {
        List<String> orders = ends.subList(Math.min(from, ends.size()), Math.min(to, ends.size())).stream()
                .filter(order -> !order.isEmpty())
                .toList();
        return orders.isEmpty() ? List.of() : List.of(orders.get(0), orders.get(orders.size() - 1));
    }

    /** The number of lines that arrived after the user began scrolling. */
    int afterAnchor() {
        return afterAnchor;
    }
}
