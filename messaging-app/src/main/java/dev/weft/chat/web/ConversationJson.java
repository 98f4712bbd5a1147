package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.store.ChatStore;
import dev.weft.program.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A page of the conversation, with the gaps where they belong. */
final class ConversationJson {
    private ConversationJson() {}

    static ObjectNode of(
            ChatAccess chat, List<Scope> scopes, @Nullable Position before, @Nullable Position after, int limit) {
        ChatStore.Page page = page(chat.store(), scopes, before, after, limit);
        ItemJson json = new ItemJson(chat);
        Map<Position, ObjectNode> items = new TreeMap<>();
        page.items().forEach(item -> items.put(item.position(), json.of(item)));
        boolean isForward = before == null && after != null;
        Position low = !isForward && page.hasMore() ? page.items().getFirst().position() : after;
        Position high = isForward && page.hasMore() ? page.items().getLast().position() : before;
        Predicate<Position> isInPage =
                place -> (low == null || place.compareTo(low) > 0) && (high == null || place.compareTo(high) < 0);
        for (Gap gap : chat.view().gaps()) {
            if ((scopes.contains(Scope.ALL) || scopes.contains(gap.with())) && isInPage.test(gap.position())) {
                items.put(gap.position(), json.of(gap));
            }
        }
        RoomJson rooms = new RoomJson(chat);
        for (Room room : chat.view().rooms()) {
            if (scopes.contains(Scope.ALL) || scopes.contains(Scope.with(room.id()))) {
                room.events().stream()
                        .filter(event -> isInPage.test(event.position()))
                        .forEach(event -> items.put(event.position(), rooms.event(room, event)));
            }
        }
        ObjectNode answer = Json.object();
        ArrayNode array = answer.putArray("items");
        items.values().forEach(array::add);
        scopes.stream()
                .map(chat.store()::firstUnread)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .ifPresent(first -> answer.put("firstUnread", first.text()));
        return answer.put("more", page.hasMore());
    }

    /** Merges the pages of several scopes into one. */
    private static ChatStore.Page page(
            ChatStore store, List<Scope> scopes, @Nullable Position before, @Nullable Position after, int limit) {
        List<ChatStore.Page> pages = scopes.stream()
                .map(scope -> store.conversation(scope, before, after, limit))
                .toList();
        ChatStore.Page merged = ChatStore.Page.of(
                pages.stream().flatMap(page -> page.items().stream()).toList(), before == null && after != null, limit);
        return new ChatStore.Page(
                merged.items(), merged.hasMore() || pages.stream().anyMatch(ChatStore.Page::hasMore));
    }

    /**
     * The items stored after an arrival number, in that order, wherever they belong in the conversation. The last page
     * also has all items that are never stored, and so have no such number.
     */
    static ObjectNode arrivedAfter(ChatAccess chat, long arrival, int limit) {
        List<ConversationItem> items = chat.store().arrivedAfter(arrival, limit);
        ItemJson json = new ItemJson(chat);
        ObjectNode answer = Json.object();
        ArrayNode array = answer.putArray("items");
        items.forEach(item -> array.add(json.of(item)));
        boolean hasMore = items.size() == limit;
        if (!hasMore) {
            unstored(chat).forEach(array::add);
        }
        long last = items.isEmpty()
                ? Math.min(arrival, chat.core().lastArrival())
                : items.getLast().arrival();
        return answer.put("last", last).put("more", hasMore);
    }

    /** All gaps and room changes. */
    static Stream<ObjectNode> unstored(ChatAccess chat) {
        RoomJson rooms = new RoomJson(chat);
        return Stream.concat(
                chat.view().gaps().stream().map(new ItemJson(chat)::of),
                chat.view().rooms().stream()
                        .flatMap(room -> room.events().stream().map(event -> rooms.event(room, event))));
    }
}
