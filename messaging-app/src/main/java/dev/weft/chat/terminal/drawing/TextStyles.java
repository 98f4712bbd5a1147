package dev.weft.chat.terminal.drawing;

import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.text.Mentions;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Highlights mentions, code, links, bold text and quotes, without changing any character. */
final class TextStyles {
    private static final Pattern MARKED = Pattern.compile("(?<code>`[^`]+`)|(?<link>https?://[^\\s<>\"]+)"
            + "|(?<strong>(?<![\\p{L}\\p{N}*])\\*\\*[^\\s*](?:[^*]*[^\\s*])?\\*\\*(?![\\p{L}\\p{N}*]))"
            + "|@(?<name>[\\p{L}\\p{N}-]*[\\p{L}\\p{N}])");

    private TextStyles() {}

    /** Adds one line of an item's text. */
    static void append(String line, Item item, AttributedStyle usual, AttributedStringBuilder to) {
        AttributedStyle plain = line.startsWith("> ") ? usual.faint() : usual;
        int done = 0;
        Matcher marked = MARKED.matcher(line);
        while (marked.find()) {
            AttributedStyle style = style(marked, item, plain);
            if (!style.equals(plain)) {
                to.styled(plain, line.substring(done, marked.start()));
                done = called(marked, item)
                        .map(name -> marked.start("name") + name.length())
                        .orElse(marked.end());
                to.styled(style, line.substring(marked.start(), done));
            }
        }
        to.styled(plain, line.substring(done));
    }

    private static Optional<String> called(Matcher marked, Item item) {
        return Optional.ofNullable(marked.group("name"))
                .flatMap(letters -> Mentions.nameAt(letters, item.mentions()::contains));
    }

    private static AttributedStyle style(Matcher marked, Item item, AttributedStyle plain) {
        if (marked.group("code") != null) {
            return Paint.CODE;
        }
        if (marked.group("link") != null) {
            return plain.underline();
        }
        if (marked.group("strong") != null) {
            return plain.bold();
        }
        boolean isCalled = called(marked, item).isPresent();
        return !isCalled ? plain : item.mentionsYou() ? Paint.MENTIONS_YOU : Paint.MENTION;
    }
}
