package dev.weft.chat.core.step;

import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The known chat ids, the members that vouch for them, and the agent's latest report on those members. */
public final class Peers {
    /** Why nothing is delivered to the chat of a revoked machine. */
    public static final String REMOVED = "its machine was removed from the network";

    private final CoreContext context;
    private final NavigableMap<NodeId, StoreWrite.PeerKnown> byChatId = new TreeMap<>();
    private final NavigableMap<NodeId, StoreWrite.MemberKnown> members = new TreeMap<>();
    /** By chat id; at most one for each known chat. */
    private final Map<NodeId, StoreWrite.Revoked> revoked = new HashMap<>();

    /** When each chat was last seen connected, or else first seen, on the monotonic clock. */
    private final Map<NodeId, Long> disconnectedSince = new HashMap<>();

    private final Map<NodeId, Long> heardAt = new HashMap<>();

    public Peers(CoreContext context, StoredState state) {
        this.context = context;
        state.peers().forEach(peer -> byChatId.put(peer.chatId(), peer));
        state.members().forEach(member -> members.put(member.member(), member));
        state.revoked().forEach(out -> revoked.put(out.chatId(), out));
    }

    public Optional<StoreWrite.PeerKnown> get(NodeId chatId) {
        return Optional.ofNullable(byChatId.get(chatId));
    }

    /** Whether this author's messages are accepted, because it is or once was a member's chat. */
    public boolean isAuthor(NodeId chatId) {
        return chatId.equals(context.self) || byChatId.containsKey(chatId);
    }

    public Collection<StoreWrite.PeerKnown> all() {
        return byChatId.values();
    }

    public Collection<StoreWrite.MemberKnown> members() {
        return members.values();
    }

    public StoreWrite.@Nullable MemberKnown member(NodeId id) {
        return members.get(id);
    }

    public void put(StoreWrite.MemberKnown member) {
        members.put(member.member(), member);
        context.outbox.write(member);
    }

    public void put(StoreWrite.PeerKnown peer) {
        byChatId.put(peer.chatId(), peer);
        context.outbox.write(peer);
    }

    /** Records a revocation, or that more was lost by it. The times never go back. */
    public void revoke(NodeId chatId, long at, long until) {
        StoreWrite.Revoked before = revoked.getOrDefault(chatId, new StoreWrite.Revoked(chatId, 0, 0));
        StoreWrite.Revoked after =
                new StoreWrite.Revoked(chatId, Math.max(before.at(), at), Math.max(before.until(), until));
        revoked.put(chatId, after);
        context.outbox.write(after);
    }

    /** The hybrid time at which a machine with this chat was last revoked; 0 if none was. */
    public long revokedAt(NodeId chatId) {
        StoreWrite.Revoked out = revoked.get(chatId);
        return out == null ? 0 : out.at();
    }

    /** Whether the chat still belongs to a member that was revoked. */
    public boolean isRevoked(NodeId chatId) {
        return get(chatId)
                .map(peer -> members.get(peer.member()))
                .filter(member -> member.status() == MemberStatus.REVOKED)
                .isPresent();
    }

    /**
     * Whether a revocation has taken from the chat what it was given at this hybrid time: a place in a room, a direct
     * message, or a link to a person. A member that takes the chat over does not get these back.
     */
    public boolean hasLost(NodeId chatId, long givenAt) {
        StoreWrite.Revoked out = revoked.get(chatId);
        return out != null && (givenAt <= out.until() || isRevoked(chatId));
    }

    /** The status that the agent reports for this chat's member; empty if the chat no longer belongs to a member. */
    Optional<MemberStatus> status(NodeId chatId) {
        return get(chatId)
                .filter(peer -> !peer.isReplaced())
                .map(peer -> members.get(peer.member()))
                .filter(member -> chatId.equals(member.chatId()))
                .map(StoreWrite.MemberKnown::status);
    }

    /** Whether communication with this chat is allowed. */
    public boolean isWelcome(NodeId chatId) {
        return status(chatId).filter(status -> !status.isGone()).isPresent();
    }

    /** Why the chat is permanently unreachable; empty while delivery is still possible. */
    public String goneBecause(NodeId chatId) {
        if (get(chatId).filter(StoreWrite.PeerKnown::isReplaced).isPresent()) {
            return "replaced: its machine was reinstalled and has another key";
        }
        return status(chatId)
                .map(status -> switch (status) {
                    case LEFT -> "its machine left the network";
                    case REVOKED -> REMOVED;
                    default -> "";
                })
                .orElse("");
    }

    /** Why messages written here can never be delivered; empty while they can. */
    public String outBecause() {
        return status(context.self)
                .map(status -> switch (status) {
                    case LEFT -> "this machine left the network";
                    case REVOKED -> "this machine was removed from the network";
                    default -> "";
                })
                .orElse("");
    }

    /** Whether the chat's machine is dead and a present member has the same name, most likely after a reinstall. */
    public boolean hasNamesake(NodeId chatId) {
        StoreWrite.MemberKnown member =
                get(chatId).map(peer -> members.get(peer.member())).orElse(null);
        return member != null
                && member.status() == MemberStatus.DEAD
                && members.values().stream()
                        .anyMatch(other -> !other.member().equals(member.member())
                                && other.name().equals(member.name())
                                && other.status().isPresent());
    }

    /** Whether the chat is known to erase deleted messages. */
    public boolean erases(NodeId chatId) {
        return get(chatId).filter(StoreWrite.PeerKnown::erases).isPresent();
    }

    public String nameOf(NodeId chatId) {
        return get(chatId).map(StoreWrite.PeerKnown::name).orElseGet(chatId::shortText);
    }

    /** Remembers a higher start number. */
    public void sawStart(StoreWrite.PeerKnown peer, long start) {
        if (start > peer.highestStart()) {
            put(peer.with(peer.isReplaced(), start));
        }
    }

    public void heard(NodeId chatId, Moment now) {
        heardAt.put(chatId, now.wallMillis());
    }

    public long heardAt(NodeId chatId) {
        return heardAt.getOrDefault(chatId, 0L);
    }

    /** Records that the chat is, or just was, connected. */
    public void seen(NodeId chatId, Moment now) {
        disconnectedSince.put(chatId, now.millis());
    }

    /** How long the chat has been disconnected. */
    public long disconnectedMillis(NodeId chatId, Moment now) {
        return now.millis() - disconnectedSince.computeIfAbsent(chatId, key -> now.millis());
    }
}
