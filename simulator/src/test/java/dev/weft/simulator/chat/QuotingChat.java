package dev.weft.simulator.chat;

/**
 * The replies, reactions, edits and deletions that version 0.2 wrote, which chats still store and pass on: each quotes
 * the original.
 */
final class QuotingChat {
    static final String EDIT = "✎ ";
    static final String DELETION = "✕ taken back";

    private QuotingChat() {}

    static String reply(String author, String reference, String original, String answer) {
        return "> " + author + " (" + reference + "): "
                + original.lines().findFirst().orElse("…") + "\n" + answer;
    }
}
