package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.Position;
import dev.weft.controlplane.identity.NodeId;
import java.util.TreeSet;

/** The positions of the unread group messages that mention this machine. */
final class UnreadMentions {
    static final int MAX_COUNTED = 1_000;

    private final TreeSet<Position> places = new TreeSet<>();

    void add(Position place) {
        places.add(place);
        if (places.size() > MAX_COUNTED) {
            places.pollFirst();
        }
    }

    void read(Position upTo) {
        places.headSet(upTo, true).clear();
    }

    /** Forgets this author's messages with numbers below {@code base}. */
    void drop(NodeId author, long base) {
        places.removeIf(place -> place.author().equals(author) && place.tie() < base);
    }

    void clear() {
        places.clear();
    }

    int count() {
        return places.size();
    }
}
