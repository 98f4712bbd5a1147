package dev.weft.chat.terminal.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state that the terminal displays. Confined to one thread; independent of terminal and network. */
public final class ScreenState {
    static final int MAX_ITEMS = 2_000;
    private static final int MAX_NUMBERS = 10 * MAX_ITEMS;
    /** Number of items per request. */
    public static final int PAGE_ITEMS = 100;

    private final TreeMap<String, Item> byOrder = new TreeMap<>();
    private final Map<String, String> orders = new HashMap<>();
    /** By id. A message keeps its number across reloads, and no number is used twice. */
    private final Map<String, Integer> numbers = new HashMap<>();

    private int lastNumber;

    public final LineEditor editor = new LineEditor();

    public Status status = Status.NONE;
    /** The possible recipients: rooms first, then machines. */
    public List<Member> members = List.of();

    public boolean connected;
    /** Why there is no connection. */
    public String problem = "";
    /** One line of feedback on the user's last action. */
    public String notice = "";

    @Nullable
    public Overlay overlay;
    /** The current recipient; null for everyone. */
    @Nullable
    public Member recipient;
    /** Lines between the bottom of the view and the anchor, or the newest item if there is no anchor. */
    public int scrolled;

    /** The newest item when the user began scrolling, so that later arrivals do not move the view. */
    @Nullable
    public String anchor;

    /** Whether the next screen begins at the first new item, when not all of them fit. */
    public boolean beginsAtNew;

    /** The items that the last screen showed, oldest first. */
    public List<Item> onScreen = List.of();

    /** Why the conversation could not be loaded; empty if it was. */
    public String loadProblem = "";

    public boolean moreOlder;
    /** The first item that arrived since the user last looked; null if there is none. */
    @Nullable
    public String newFrom;

    public List<Item> items() {
        return List.copyOf(byOrder.values());
    }

    public void put(Item item) {
        String before = orders.put(item.id(), item.order());
        if (before != null) {
            byOrder.remove(before);
        }
        byOrder.put(item.order(), item);
        if (item.isTalk() && !numbers.containsKey(item.id())) {
            numbers.put(item.id(), ++lastNumber);
            if (numbers.size() > MAX_NUMBERS) {
                numbers.keySet().retainAll(orders.keySet());
            }
        }
        if (item.unread() && (newFrom == null || item.order().compareTo(newFrom) < 0)) {
            newFrom = item.order();
        }
        if (byOrder.size() > MAX_ITEMS) {
            remove(byOrder.firstEntry().getValue().id());
            moreOlder = true;
        }
    }

    /**
     * Adds an item pushed by the daemon. An item older than the loaded range is ignored until its page is requested.
     */
    public void addPushed(Item item) {
        boolean known = orders.containsKey(item.id());
        if (known || !moreOlder || byOrder.isEmpty() || item.order().compareTo(byOrder.firstKey()) > 0) {
            put(item);
        }
    }

    /** Adds a message that was just sent, unless an event, which may be more recent, has already added it. */
    public void sent(Item item) {
        if (!orders.containsKey(item.id())) {
            put(item);
        }
    }

    public void remove(String id) {
        String order = orders.remove(id);
        if (order != null) {
            byOrder.remove(order);
        }
    }

    /** Discards the loaded items for a reload. */
    public void clear() {
        byOrder.clear();
        orders.clear();
        newFrom = null;
        moreOlder = false;
        onScreen = List.of();
        toNewest();
    }

    public void toNewest() {
        scrolled = 0;
        anchor = null;
    }

    /** Scrolls up by {@code lines}, or down if it is negative. */
    public void scroll(int lines) {
        if (overlay == null && anchor == null && !byOrder.isEmpty()) {
            anchor = byOrder.lastKey();
        }
        scrolled += overlay == null ? lines : -lines;
    }

    public void show(@Nullable Overlay next) {
        overlay = next;
        toNewest();
    }

    public boolean isFull() {
        return byOrder.size() + PAGE_ITEMS > MAX_ITEMS;
    }

    public Optional<String> oldest() {
        return byOrder.isEmpty() ? Optional.empty() : Optional.of(byOrder.firstKey());
    }

    public Optional<Item> firstUnread() {
        return byOrder.values().stream().filter(Item::unread).findFirst();
    }

    /** The position of the first unread message above the screen, or of the first such mention. */
    public Optional<String> unreadAbove(boolean isMention) {
        if (onScreen.isEmpty() || byOrder.isEmpty()) {
            return Optional.empty();
        }
        String reported = isMention ? status.firstMention() : status.firstUnread();
        // Where items are loaded they decide, because the status follows them with a delay.
        return moreOlder && !reported.isEmpty() && reported.compareTo(byOrder.firstKey()) < 0
                ? Optional.of(reported)
                : byOrder.headMap(onScreen.get(0).order()).values().stream()
                        .filter(item -> item.unread() && (!isMention || item.mentionsYou()))
                        .map(Item::order)
                        .findFirst();
    }

    /** Lets the next screen begin at a position, or as near to it as items are loaded. */
    public void beginAt(String order) {
        newFrom = byOrder.ceilingKey(order);
        beginsAtNew = true;
        toNewest();
    }

    /** Makes the items that pass a test read, or unread again. Returns the ids of those that this changed. */
    public List<String> flag(Predicate<Item> isMeant, boolean isUnread) {
        List<Item> changed = byOrder.values().stream()
                .filter(item -> item.unread() != isUnread && isMeant.test(item))
                .toList();
        changed.forEach(item -> byOrder.put(item.order(), item.flagged(isUnread)));
        return changed.stream().map(Item::id).toList();
    }

    /** The number by which commands name a message; 0 for any other item. */
    public int numberOf(Item item) {
        return numbers.getOrDefault(item.id(), 0);
    }

    public Optional<Item> numbered(int number) {
        return byOrder.values().stream()
                .filter(item -> item.isTalk() && numberOf(item) == number)
                .findFirst();
    }

    public Optional<Item> newestMessage() {
        return byOrder.descendingMap().values().stream().filter(Item::isTalk).findFirst();
    }

    /** The recipients' names, as the user would type them. */
    public List<String> names() {
        return members.stream()
                .filter(member -> member.hasChat() && !member.self())
                .map(Member::name)
                .distinct()
                .toList();
    }

    public Optional<Member> member(String chatId) {
        return members.stream()
                .filter(member -> member.hasChat() && member.chatId().equals(chatId))
                .findFirst();
    }

    /** The recipients that match a typed name; several if the name is ambiguous. */
    public List<Member> called(String typed) {
        List<Member> others = members.stream().filter(member -> !member.self()).toList();
        List<Member> found = Stream.<Predicate<Member>>of(
                        member -> member.chatId().equals(typed),
                        member -> member.isPerson() && member.name().equalsIgnoreCase(typed),
                        member -> member.name().equalsIgnoreCase(typed),
                        member -> member.ownName().equalsIgnoreCase(typed))
                .map(isMeant -> others.stream().filter(isMeant).toList())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(List.of());
        List<Member> expected = found.stream()
                .filter(member -> member.standing() != Member.Standing.GONE)
                .toList();
        return expected.isEmpty() ? found.stream().limit(1).toList() : expected;
    }
}
