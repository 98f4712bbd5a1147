package dev.weft.chat.text;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a message means: a text, or an operation that names another message by its id. {@link ContentCodec} has the form
 * in which it is signed and stored.
 *
 * @param target {@link Target#NONE} for a plain text
 * @param words the author's own words, or the emoji; empty for a deletion
 */
public record Content(Kind kind, Target target, String words) {
    /** The reactions that every version of the chat can show. */
    public static final List<String> EMOJI = List.of("👍", "❤️", "😂", "🎉", "👀", "✅");

    /** The variation selector for colour emoji, which only some keyboards insert. */
    private static final String COLOURED = "\ufe0f";

    /** Only a message's author can edit or delete it. */
    public enum Kind {
        TEXT,
        REPLY,
        REACTION,
        EDIT,
        /** The next piece of an edit that is too long for one message. */
        EDIT_CONTINUED,
        DELETION
    }

    /**
     * The message that an operation refers to.
     *
     * @param author its author's name, for chats that do not have the message
     * @param reference the short form of its id
     * @param shortHash of a message to everyone, whose id a restored chat may use again; versions up to 0.6 give none
     */
    public record Target(String author, String reference, OptionalLong shortHash) {
        public static final Target NONE = new Target("", "");

        private static final String NOTE = " #";

        /** Leaves room in a header for a note of 32 digits. */
        private static final int MAX_NOTED_AUTHOR = 46;

        public Target(String author, String reference) {
            this(author, reference, OptionalLong.empty());
        }

        /** With hexadecimal digits after the author's name, the one place in a header where 0.8 accepts anything. */
        public Target noted(String digits) {
            return new Target(
                    author.substring(0, Math.min(author.length(), MAX_NOTED_AUTHOR)) + NOTE + digits,
                    reference,
                    shortHash);
        }

        /** What {@link #noted} was given; empty if there is no note. */
        public String note() {
            int start = author.lastIndexOf(NOTE);
            return start < 0 ? "" : author.substring(start + NOTE.length());
        }

        /** The same message under the id of a copy. */
        public Target at(String copy) {
            return new Target(author, copy, shortHash);
        }

        /** The same for a message and its copies, and different for two messages with one number if it has a hash. */
        public String key() {
            return shortHash.isEmpty()
                    ? reference
                    : reference.substring(0, reference.indexOf('/') + 1) + "#" + shortHash.getAsLong();
        }

        /** The keys under which operations of any version name the message. */
        public List<String> keys() {
            return shortHash.isEmpty() ? List.of(reference) : List.of(reference, key());
        }
    }

    public static Content text(String words) {
        return new Content(Kind.TEXT, Target.NONE, words);
    }

    /** Whether it changes how its target is shown, and is not shown itself. */
    public boolean isAddition() {
        return kind != Kind.TEXT && kind != Kind.REPLY;
    }

    /** Whether it is an edit or a deletion. */
    public boolean isChange() {
        return isEdit() || kind == Kind.DELETION;
    }

    public boolean isEdit() {
        return kind == Kind.EDIT || kind == Kind.EDIT_CONTINUED;
    }

    /** The supported reaction that a text consists of, if any. */
    public static Optional<String> emoji(String text) {
        String typed = bare(text.strip());
        return EMOJI.stream().filter(emoji -> bare(emoji).equals(typed)).findFirst();
    }

    static String bare(String emoji) {
        return emoji.replace(COLOURED, "");
    }
}
