package dev.weft.chat.store;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.Receipt;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Invariants of chat stores, whether written by simulated machines or by real daemons. All failures are
 * AssertionErrors.
 */
public final class StoreOracles {
    /** More than any test writes. */
    private static final int EVERYTHING = 1_000_000;

    private StoreOracles() {}

    /** The store's group messages, in display order. */
    public static List<ConversationItem.Group> groups(ChatStore store) {
        return items(store, Scope.GROUP).stream()
                .filter(ConversationItem.Group.class::isInstance)
                .map(ConversationItem.Group.class::cast)
                .toList();
    }

    /** The store's incoming and outgoing direct messages, in display order. */
    public static List<StoredDirect> directs(ChatStore store) {
        return items(store, Scope.ALL).stream()
                .filter(ConversationItem.Direct.class::isInstance)
                .map(item -> ((ConversationItem.Direct) item).message())
                .toList();
    }

    private static List<ConversationItem> items(ChatStore store, Scope scope) {
        ChatStore.Page page = store.conversation(scope, null, null, EVERYTHING);
        if (page.hasMore()) {
            throw new AssertionError("more than " + EVERYTHING + " items");
        }
        return page.items();
    }

    /**
     * Checks that each message appears once, in its author's sequence order and after its parents, and that it refers
     * to its predecessor by hash.
     *
     * @param isHonest selects the authors that never reuse a sequence number; for others, the store may hold one
     *     history plus messages that build on the other
     */
    public static void checkFeeds(String where, ChatStore store, Predicate<NodeId> isHonest) {
        List<ConversationItem.Group> groups = groups(store);
        Map<EntryRef, Entry> kept = new HashMap<>();
        groups.forEach(group -> kept.put(group.entry().ref(), group.entry()));
        require(kept.size() == groups.size(), where + " shows a message twice");
        Set<EntryRef> shown = new HashSet<>();
        Map<NodeId, Long> last = new HashMap<>();
        for (ConversationItem.Group group : groups) {
            Entry entry = group.entry();
            Long before = last.put(entry.author(), entry.sequence());
            require(
                    before == null || before < entry.sequence(),
                    where + " shows " + group.key() + " after number " + before);
            Entry previous = kept.get(new EntryRef(entry.author(), entry.sequence() - 1));
            require(
                    previous == null || !isHonest.test(entry.author()) || Stubs.follows(entry, previous),
                    where + " keeps " + group.key() + ", which does not follow the one before it");
            for (GroupBody.Parent parent : parents(entry)) {
                EntryRef ref = new EntryRef(parent.author(), parent.sequence());
                Entry held = kept.get(ref);
                require(
                        held == null || Stubs.shortHash(held) != parent.shortHash() || shown.contains(ref),
                        where + " shows " + group.key() + " before " + ref + ", on which it builds");
            }
            shown.add(entry.ref());
        }
    }

    private static List<GroupBody.Parent> parents(Entry entry) {
        try {
            return GroupBody.decode(entry.body()).parents();
        } catch (MalformedException e) {
            throw new AssertionError("stored though it cannot be read: " + entry, e);
        }
    }

    /** Checks that every stored group message was signed by its author. */
    public static void checkSignatures(String where, ChatStore store, Crypto crypto) {
        for (ConversationItem.Group group : groups(store)) {
            require(group.entry().hasValidSignature(crypto), where + " keeps a forged " + group.key());
        }
    }

    /**
     * Checks that every message the sender marks as delivered is in the receiver's store, with the same receipt.
     *
     * @return the number of messages checked
     */
    public static int checkDelivered(
            String where, ChatStore sender, NodeId receiver, ChatStore there, Crypto crypto, NetworkId network) {
        PublicKey32 key = sender.load().peers().stream()
                .filter(peer -> peer.chatId().equals(receiver))
                .map(StoreWrite.PeerKnown::key)
                .findFirst()
                .orElse(null);
        int count = 0;
        for (StoredDirect message : directs(sender)) {
            if (message.isOutgoing() && message.to().equals(receiver) && message.state() == DirectState.DELIVERED) {
                StoredDirect stored = there.direct(message.id()).orElse(null);
                String what = where + " says delivered of " + message.id();
                require(stored != null && !stored.isOutgoing(), what + ", which its receiver has not");
                require(
                        stored != null && Arrays.equals(stored.wireHash(), message.wireHash()),
                        what + ", of which its receiver has something else");
                byte[] receipt = message.receipt();
                require(
                        receipt != null && key != null && isReceipt(receipt, message, key, crypto, network),
                        what + " without a valid receipt");
                require(
                        stored != null && Arrays.equals(stored.receipt(), receipt),
                        what + ", with another receipt than the one given");
                count++;
            }
        }
        return count;
    }

    private static boolean isReceipt(
            byte[] wire, StoredDirect message, PublicKey32 receiver, Crypto crypto, NetworkId network) {
        try {
            return Receipt.decode(wire).isFor(message, crypto, receiver, network);
        } catch (MalformedException e) {
            return false;
        }
    }

    /**
     * Describes messages that {@code there} could supply and that {@code here} lacks and would accept. Only honest
     * authors are considered.
     */
    public static Optional<String> lacks(NodeId self, StoredState here, StoredState there, Predicate<NodeId> isHonest) {
        Map<NodeId, StoredState.FeedState> own = new HashMap<>();
        here.feeds().forEach(feed -> own.put(feed.author(), feed));
        // No member vouches for an identity that was retired before this chat joined.
        Set<NodeId> vouched =
                here.peers().stream().map(StoreWrite.PeerKnown::chatId).collect(Collectors.toSet());
        vouched.add(self);
        for (StoredState.FeedState feed : there.feeds()) {
            NodeId author = feed.author();
            if (isHonest.test(author) && vouched.contains(author)) {
                StoredState.FeedState mine = own.get(author);
                Ranges missing = feed.held().copy();
                if (mine != null) {
                    missing.remove(0, mine.base() - 1);
                    missing.removeAll(mine.held());
                }
                if (!missing.isEmpty()) {
                    return Optional.of(missing + " of " + author);
                }
            }
        }
        return Optional.empty();
    }

    /** Describes the gaps in the stored sequence numbers. */
    public static Optional<String> holes(StoredState state) {
        List<String> holes = new ArrayList<>();
        for (StoredState.FeedState feed : state.feeds()) {
            if (!feed.held().isEmpty()) {
                feed.held()
                        .holes(feed.base(), feed.held().last())
                        .forEach(hole -> holes.add(hole + " of " + feed.author()));
            }
        }
        return holes.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", holes));
    }

    /** The selected group messages, in the store's display order. */
    public static List<String> order(ChatStore store, Predicate<Entry> isWanted) {
        return groups(store).stream()
                .filter(group -> isWanted.test(group.entry()))
                .map(group -> group.key() + " " + Stubs.shortHash(group.entry()) + " " + group.text())
                .toList();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
