package dev.weft.chat.cli.text;

import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.terminal.model.Times;
import dev.weft.chat.terminal.model.Wording;
import dev.weft.chat.text.FileLink;
import dev.weft.chat.text.SafeText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Formats a conversation item as one human-readable line. */
public final class ItemLine {
    private ItemLine() {}

    public static String of(JsonNode item) {
        String line = time(item.path("at").asString()) + "  " + text(item);
        return SafeText.line(line);
    }

    /** A short form of a message's id, which the daemon accepts too. */
    public static String shortId(JsonNode item) {
        return SafeText.line(item.path("id").asString())
                .replaceFirst("^([a-z2-7]{8})[a-z2-7]*/", "$1/")
                .replaceFirst("^([0-9a-f]{12})[0-9a-f]{20}$", "$1");
    }

    public static String time(String rfc3339) {
        try {
            return Times.text(Instant.parse(rfc3339));
        } catch (DateTimeException e) {
            return rfc3339;
        }
    }

    /** Names the room of a message, or the person if the room is a conversation with one. */
    public static String inside(JsonNode item) {
        JsonNode with = item.at("/room/with");
        return with.isMissingNode() ? " in #" + item.at("/room/label").asString() : " (with " + with.asString() + ")";
    }

    /** What a message says now, with the message it replies to and its reactions. */
    public static String words(JsonNode item) {
        JsonNode reply = item.path("replyTo");
        StringBuilder words = new StringBuilder(FileLink.readable(
                reply.path("answer").asString(item.path("text").asString())));
        if (!reply.isMissingNode()) {
            words.append("  [reply to ")
                    .append(reply.path("author").asString())
                    .append(": ")
                    .append(reply.path("text").asString())
                    .append(']');
        }
        if (item.path("edited").asBoolean()) {
            words.append("  [edited]");
        }
        for (JsonNode reaction : item.path("reactions")) {
            List<String> by =
                    reaction.path("by").valueStream().map(JsonNode::asString).toList();
            words.append("  [")
                    .append(reaction.path("emoji").asString())
                    .append(' ')
                    .append(String.join(", ", by))
                    .append(']');
        }
        return words.toString();
    }

    private static String text(JsonNode item) {
        String author = Member.who(item.path("author"));
        String text = words(item);
        return switch (item.path("kind").asString()) {
            case "message" -> author + ": " + text + marks(item);
            case "room" -> author + inside(item) + ": " + text + marks(item);
            case "direct" -> author + " → " + Member.where(item.path("to")) + ": " + text + state(item);
            case "membership" -> "* " + text + because(item.path("reason").asString());
            default -> "* " + text;
        };
    }

    private static String because(String reason) {
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    private static String deletion(JsonNode item) {
        String words = Wording.deletion(item);
        return words.isEmpty() ? "" : "  [" + words + "]";
    }

    private static String state(JsonNode item) {
        if (item.has("deletion")) {
            return deletion(item);
        }
        if (!item.has("state")) {
            return "";
        }
        String reason = item.path("stateReason").asString();
        return "  [" + Wording.delivery(item.path("state").asString()) + (reason.isEmpty() ? "" : ": " + reason) + "]";
    }

    private static String marks(JsonNode item) {
        if (item.has("deletion")) {
            return deletion(item);
        }
        JsonNode marks = item.path("marks");
        String notes =
                (item.has("clockOff") ? "  [clock " + item.path("clockOff").asString() + "]" : "")
                        + (item.has("sentAgain") ? "  [sent again after a restore]" : "");
        if (marks.isMissingNode()) {
            return notes;
        }
        List<String> missing =
                marks.path("missing").valueStream().map(Member::where).toList();
        return "  [delivered to " + marks.path("stored").asInt() + " of "
                + marks.path("of").asInt() + (missing.isEmpty() ? "" : "; not yet to " + String.join(", ", missing))
                + "]"
                + notes;
    }
}
