package dev.weft.simulator.chat;

/** The texts that version 0.2 sends for replies, reactions, edits and deletions: each quotes the original. */
final class QuotingChat {
    static final String EDIT = "✎ ";
    static final String DELETION = "✕ taken back";

    private QuotingChat() {}

    static String reply(String author, String reference, String original, String answer) {
        return "> " + author + " (" + reference + "): "
                + original.lines().findFirst().orElse("…") + "\n" + answer;
    }
}
