package dev.weft.chat.terminal.model;

import java.util.NavigableMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far the user has read. The daemon marks everything up to a position as read, so all of it must have been
 * on screen.
 */
public final class ReadTracker {
    private final NavigableMap<String, Item> items;
    /** Every unread item up to this position has been on screen. */
    private String upTo = "";
    /** The first unread item when the conversation was loaded; it may precede the loaded range. */
    private @Nullable String firstUnread;

    /** Tracks the given items, which are keyed by position. */
    ReadTracker(NavigableMap<String, Item> items) {
        this.items = items;
    }

    public void begin(@Nullable String first) {
        upTo = "";
        firstUnread = first;
    }

    /** Handles a new item, which may fall between items already seen. */
    void came(Item item) {
        if (item.unread() && item.order().compareTo(upTo) <= 0) {
            upTo = Optional.ofNullable(items.lowerKey(item.order())).orElse("");
        }
    }

    /** Records that the daemon has marked everything up to {@code order} as read. */
    void read(String order) {
        if (firstUnread != null && firstUnread.compareTo(order) <= 0) {
            firstUnread = null;
        }
    }

    /** Whether there are unread items before the loaded range. */
    public boolean isUnreadBefore() {
        return firstUnread != null && !items.isEmpty() && firstUnread.compareTo(items.firstKey()) < 0;
    }

    /** Records that the items between two positions are on screen. */
    public void shown(String from, String to) {
        boolean goesOn = !isUnreadBefore()
                && items.tailMap(upTo, false).values().stream()
                        .filter(Item::unread)
                        .findFirst()
                        .filter(next -> next.order().compareTo(from) >= 0
                                && next.order().compareTo(to) <= 0)
                        .isPresent();
        if (goesOn) {
            upTo = to;
        }
    }

    /** Jumps to the newest item, treating all earlier ones as seen. */
    public void skip() {
        firstUnread = null;
        upTo = items.isEmpty() ? "" : items.lastKey();
    }

    /** The newest unread item that has been seen along with all earlier ones. */
    public Optional<Item> newestUnread() {
        return items.headMap(upTo, true).descendingMap().values().stream()
                .filter(Item::unread)
                .findFirst();
    }
}
