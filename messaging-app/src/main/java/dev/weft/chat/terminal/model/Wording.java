package dev.weft.chat.terminal.model;

import com.fasterxml.jackson.databind.JsonNode;

/** The words that commands and the terminal show for the daemon's codes. An unknown code is shown as it is. */
public final class Wording {
    private Wording() {}

    /** The state of a direct message. */
    public static String delivery(String state) {
        return switch (state) {
            case "unknown" -> "unconfirmed";
            case "expired" -> "not delivered";
            default -> state;
        };
    }

    /** What happened to a member, to follow its name. */
    public static String membership(String event) {
        return switch (event) {
            case "failed" -> "went offline";
            case "back" -> "is back online";
            case "revoked" -> "was removed";
            case "replaced" -> "was reinstalled";
            default -> event;
        };
    }

    /** One event in a message's history, without connection numbers and ledger entries. */
    public static String step(JsonNode event) {
        String what = event.path("what").asText();
        String peer = Member.where(event.path("peer"));
        String detail = event.path("detail").asText();
        if (what.startsWith("member-")) {
            String[] nameAndReason = detail.split(": ", 2);
            return nameAndReason[0] + " " + membership(what.substring("member-".length()));
        }
        return switch (what) {
            case "sent" -> "sent to " + peer;
            case "receipt", "stored-by" -> "delivered to " + peer;
            case "received", "recovered" -> "received from " + peer;
            case "repeated" -> "received again from " + peer;
            case "receipt-given" -> "confirmed to " + peer;
            case "asked" -> "asked " + peer + " to confirm it";
            case "link-broke" -> "lost the connection to " + peer;
            case "restarted" -> "this chat restarted";
            case "expired" -> "not delivered: " + detail;
            case "file-stored" -> peer + " downloaded a file";
            case "file-removed" -> peer + " removed a file";
            case "contradicted" -> detail;
            default -> what;
        };
    }
}
