package dev.weft.chat.text;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Encodes a {@link Content} in a message's text field, the only part of a message that every version of the chat
 * accepts and passes on. An operation starts with the header {@code > beta (picoxvrf/41): …}, and the start of the next
 * line gives its kind. Words that could be mistaken for either are escaped, so nothing typed becomes an operation.
 * Earlier versions put a quote where the header has its ellipsis. The hash of a message to everyone follows the
 * ellipsis, so they take it for a quote.
 */
public final class ContentCodec {
    /** An invisible separator: what follows it is literal. Earlier versions show nothing in its place. */
    private static final String ESCAPE = "\u2063";

    private static final String EDIT = "✎ ";
    /** An invisible plus, so that earlier versions show the rest of a long edit as replies. */
    private static final String EDIT_CONTINUED = "\u2064";

    private static final String DELETION = "✕ taken back";
    private static final String NO_QUOTE = "…";

    private static final Pattern HEADER =
            Pattern.compile("> ([^\\n(]{1,80}) \\(([a-z2-7]{8}/[1-9][0-9]{0,12}|[0-9a-f]{32})\\): ([^\\n]{0,1000})\\n");
    private static final Pattern HASH = Pattern.compile(NO_QUOTE + "#([0-9a-f]{16})");
    private static final Pattern AUTHOR = Pattern.compile("[^\\n(]{1,80}");

    private ContentCodec() {}

    public static String encode(Content content) {
        Content.Target target = content.target();
        if (content.kind() == Content.Kind.TEXT) {
            return body(content);
        }
        String author = AUTHOR.matcher(target.author()).matches() ? target.author() : NO_QUOTE;
        return "> " + author + targetSign(target.reference()) + hashSign(target) + body(content);
    }

    private static String hashSign(Content.Target target) {
        OptionalLong hash = target.shortHash();
        return NO_QUOTE + (hash.isEmpty() ? "" : "#" + HexFormat.of().toHexDigits(hash.getAsLong())) + "\n";
    }

    /** What follows the header. */
    public static String body(Content content) {
        String words = content.words();
        return switch (content.kind()) {
            case TEXT -> escaped(words, header(words).isPresent());
            case REPLY -> escaped(words, operation(content.target(), words).isAddition());
            case REACTION -> words;
            case EDIT -> EDIT + words;
            case EDIT_CONTINUED -> EDIT_CONTINUED + words;
            case DELETION -> DELETION;
        };
    }

    private static String escaped(String words, boolean isAmbiguous) {
        return isAmbiguous || words.startsWith(ESCAPE) ? ESCAPE + words : words;
    }

    private static String unescaped(String words) {
        return words.startsWith(ESCAPE) ? words.substring(ESCAPE.length()) : words;
    }

    public static Content decode(String text) {
        return header(text)
                .map(header -> operation(target(header), text.substring(header.end())))
                .orElseGet(() -> Content.text(unescaped(text)));
    }

    /**
     * Reads an operation that cannot apply, such as an edit of someone else's message, as the reply that a user of an
     * earlier version typed.
     */
    public static Content decodeAsReply(String text) {
        return header(text)
                .map(header -> new Content(Content.Kind.REPLY, target(header), unescaped(text.substring(header.end()))))
                .orElseGet(() -> decode(text));
    }

    /** The quote that an earlier version put into the header. */
    public static Optional<String> quote(String text) {
        return header(text)
                .map(header -> header.group(3))
                .filter(quote -> !quote.equals(NO_QUOTE) && !HASH.matcher(quote).matches());
    }

    /** A text field without its words. An edit keeps its header, and so stays hidden; any other gets the padding. */
    public static String emptied(String text, String padding) {
        Content content = decode(text);
        return content.isEdit() ? encode(new Content(Content.Kind.EDIT, content.target(), "")) : ESCAPE + padding;
    }

    private static Optional<Matcher> header(String text) {
        return text.startsWith("> ") ? Optional.of(HEADER.matcher(text)).filter(Matcher::lookingAt) : Optional.empty();
    }

    private static Content.Target target(Matcher header) {
        Matcher hash = HASH.matcher(header.group(3));
        return new Content.Target(
                header.group(1),
                header.group(2),
                hash.matches() && header.group(2).contains("/")
                        ? OptionalLong.of(HexFormat.fromHexDigitsToLong(hash.group(1)))
                        : OptionalLong.empty());
    }

    private static Content operation(Content.Target target, String body) {
        if (body.startsWith(EDIT)) {
            return new Content(Content.Kind.EDIT, target, body.substring(EDIT.length()));
        }
        if (body.startsWith(EDIT_CONTINUED)) {
            return new Content(Content.Kind.EDIT_CONTINUED, target, body.substring(EDIT_CONTINUED.length()));
        }
        if (body.equals(DELETION)) {
            return new Content(Content.Kind.DELETION, target, "");
        }
        return Content.emoji(body)
                .map(emoji -> new Content(Content.Kind.REACTION, target, emoji))
                .orElseGet(() -> new Content(Content.Kind.REPLY, target, unescaped(body)));
    }

    /** Substrings for finding additions in a store: each addition contains one of them. */
    public static List<String> additionSigns() {
        return Stream.concat(Content.EMOJI.stream().map(Content::bare), Stream.of(EDIT, EDIT_CONTINUED, DELETION))
                .map(sign -> "\n" + sign)
                .toList();
    }

    /** A substring of every deletion. */
    public static String deletionSign() {
        return "\n" + DELETION;
    }

    /** A substring of every operation on the message with this reference. */
    public static String targetSign(String reference) {
        return " (" + reference + "): ";
    }
}
