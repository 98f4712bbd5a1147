package dev.weft.chat.conversation;

import dev.weft.controlplane.identity.NodeId;
import java.util.Locale;

/**
 * A range of group or room messages that are known to exist but are missing here.
 *
 * @param with the conversation that they belong to
 * @param author their author
 * @param first number of the first one
 * @param last number of the last one
 * @param state whether they may still arrive
 * @param reason explains the state to the user
 * @param position where the gap is shown: before the first message that follows it
 */
public record Gap(Scope with, NodeId author, long first, long last, State state, String reason, Position position) {
    /** Whether a gap can still be filled. */
    public enum State {
        /** A reachable peer has the messages, or some reachable peers have not reported yet. */
        RECOVERING,
        /** All peers are reachable, none has the messages, and the author keeps only later ones. */
        EXPIRED,
        /** No reachable peer has the messages. */
        UNAVAILABLE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A key that no other gap has at the same time. */
    public String key() {
        String room = with.equals(Scope.GROUP) ? "" : with.text() + "-";
        return "gap-" + room + author + "/" + first + "-" + last;
    }
}
