package dev.weft.chat.core.group;

import dev.weft.chat.conversation.Original;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Ranges;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The local state of one author's group messages. */
final class AuthorFeed {
    final NodeId author;
    final Ranges held;
    /** Entries with lower numbers were pruned and are not accepted again. */
    long base;

    boolean isForked;

    /** The numbers of received entries that conflict with stored ones. They are not requested again. */
    final Ranges conflicts = new Ranges();

    /** The numbers for which a peer had only a stub, while its deletion was not here. They are requested again. */
    final Ranges unbacked = new Ranges();

    /** The held entries that are copies, by number. */
    final NavigableMap<Long, Original> copies = new TreeMap<>();

    /** The highest number that another author's entry references as a parent. */
    long named;

    /** The position of the referencing entry. */
    @Nullable
    Position namedAt;

    /** The entry with the highest number; loaded lazily. */
    @Nullable
    Entry head;

    /** For this node's feed only: the last entry held by peers that conflicts with the entries written here since. */
    @Nullable
    Entry lostTip;

    AuthorFeed(NodeId author, long base, Ranges held) {
        this.author = author;
        this.base = base;
        this.held = held;
    }

    /** The highest number that is known to exist. */
    long known() {
        return Math.max(held.last(), named);
    }

    /** The offered numbers that are wanted here: not held, not pruned, and not known to conflict. */
    Ranges missingOf(Ranges offered) {
        if (offered.isEmpty() || held.containsAll(offered.first(), offered.last())) {
            return new Ranges();
        }
        Ranges missing = offered.copy();
        missing.remove(0, base - 1);
        missing.removeAll(held);
        missing.removeAll(conflicts);
        return missing;
    }
}
