package dev.weft.chat.terminal.drawing;

import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.terminal.model.Overlay;
import dev.weft.chat.terminal.model.ScreenState;
import dev.weft.chat.terminal.model.Words;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** The members with their states, beside the conversation or on a page of their own. */
public final class MemberLines {
    private final ScreenState screenState;

    MemberLines(ScreenState screenState) {
        this.screenState = screenState;
    }

    /** Renders the side panel in exactly {@code rows} lines. */
    List<AttributedString> beside(int columns, int rows) {
        List<AttributedString> lines = new ArrayList<>();
        for (Member member : screenState.members) {
            lines.add(line(member, columns));
        }
        if (lines.size() > rows) {
            int hidden = lines.size() - rows + 1;
            lines.subList(rows - 1, lines.size()).clear();
            lines.add(Paint.text(Words.cut("and " + hidden + " more: /members", columns, Glyphs.CUT), Paint.FAINT));
        }
        while (lines.size() < rows) {
            lines.add(AttributedString.EMPTY);
        }
        return lines;
    }

    private AttributedString line(Member member, int columns) {
        String counts = (member.mentions() > 0 ? " @" : "")
                + (member.unread() > 0 ? " " + member.unread() + " new" : "")
                + (member.queued() > 0 ? " " + member.queued() + Glyphs.QUEUED : "");
        String sign = sign(member.standing()) + " ";
        String name = Words.cut(
                member.self() ? member.name() + " (you)" : member.name(),
                columns - Words.width(sign) - Words.width(counts),
                Glyphs.CUT);
        boolean quiet = member.standing() == Member.Standing.GONE || member.standing() == Member.Standing.WITHOUT_CHAT;
        boolean isStill = member.isMuted() && member.mentions() == 0;
        AttributedStyle style = quiet ? Paint.FAINT : Paint.PLAIN;
        return new AttributedStringBuilder()
                .styled(Paint.standing(member.standing()), sign)
                .styled(member.unread() > 0 && !isStill ? Paint.BOLD : style, name)
                .styled(isStill ? Paint.FAINT : Paint.FRESH, counts)
                .toAttributedString();
    }

    /** An overlay that describes each member's state in words. */
    public static Overlay leaf(List<Member> members) {
        List<Overlay.Line> lines = new ArrayList<>();
        int longest = members.stream()
                .mapToInt(member -> Words.width(member.name()))
                .max()
                .orElse(0);
        int columns = Math.min(longest, ItemLines.MAX_NAME_COLUMNS);
        for (Member member : members) {
            String head = sign(member.standing()) + " " + Words.pad(member.name(), columns, Glyphs.CUT);
            String words = member.words()
                    + (member.queued() > 0 ? "; " + member.queued() + " queued" : "")
                    + (member.givenUp() > 0 ? "; " + member.givenUp() + " not delivered" : "")
                    + (member.unread() > 0 ? "; " + member.unread() + " unread" : "")
                    + (member.mentions() > 0 ? ", " + member.mentions() + " for you" : "")
                    + (member.isMuted() ? "; muted" : "");
            lines.add(new Overlay.Line(head, words));
        }
        return new Overlay("Rooms and members", lines);
    }

    private static String sign(Member.Standing standing) {
        return switch (standing) {
            case ROOM, PERSON -> " ";
            case SELF, THERE -> Glyphs.THERE;
            case DOUBTFUL -> Glyphs.DOUBTFUL;
            case ABSENT -> Glyphs.ABSENT;
            case WITHOUT_CHAT, GONE -> Glyphs.GONE;
        };
    }
}
