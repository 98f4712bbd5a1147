package dev.weft.chat.core.step;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.RoomChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.TokenBucket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One connection, and the state that its peer has reported. */
public final class Connection {
    /** Frames above this rate are dropped; recovery or a retry delivers their content again. */
    private static final int FRAMES_PER_SECOND = 5_000;

    private static final int FRAMES_AT_ONCE = 20_000;
    private static final int PULLS_PER_SECOND = 200;
    private static final int PULLS_AT_ONCE = 400;

    /** After this many false claims to hold an author's messages, the peer is no longer believed about that author. */
    private static final int MAX_FALSE_CLAIMS = 3;

    public final long id;
    public final NodeId peer;
    public final TokenBucket frames = new TokenBucket(FRAMES_PER_SECOND, FRAMES_AT_ONCE);
    public final TokenBucket pulls = new TokenBucket(PULLS_PER_SECOND, PULLS_AT_ONCE);

    /** The files offered here that the peer reports having. */
    public final Set<FileId> files = new HashSet<>();

    /**
     * By their hashes, the peer's changes to the last room that they do not yet show this chat in. A frame holds only
     * some of a room's changes.
     */
    public final Map<NodeId, RoomChange> earlyChanges = new HashMap<>();

    /** Number of file pieces currently being read for the peer. */
    public int filesRead;

    /** Whether the peer has finished reporting the messages it holds. */
    public boolean hasReportedAll;
    /** The messages that the peer holds, by author. */
    public final NavigableMap<NodeId, Frame.Held> has = new TreeMap<>();

    private final Map<NodeId, Integer> falseClaims = new HashMap<>();

    /**
     * Authors whose current local state has not been reported to the peer yet; the report is due at
     * {@code reportAtMillis}.
     */
    public final NavigableSet<NodeId> unreported = new TreeSet<>();

    /** Runs of the peer's own entries that were stored since the last report, and the last of those entries. */
    public final List<Frame.Stored> unconfirmed = new ArrayList<>();

    public @Nullable Entry lastStored;

    /** The numbers of this node's entries that were compared with the peer's, whatever the result. */
    public final Ranges compared = new Ranges();

    public long reportAtMillis = Long.MAX_VALUE;
    public long fullReportAtMillis;

    public Connection(long id, NodeId peer) {
        this.id = id;
        this.peer = peer;
    }

    /** The author's messages that the peer holds; empty after too many false claims. */
    public Ranges heldOf(NodeId author) {
        Frame.Held held = has.get(author);
        return held == null || falseClaims.getOrDefault(author, 0) >= MAX_FALSE_CLAIMS ? new Ranges() : held.held();
    }

    public long baseOf(NodeId author) {
        Frame.Held held = has.get(author);
        return held == null ? 1 : held.base();
    }

    public void addHeld(NodeId author, long sequence) {
        Frame.Held held = has.get(author);
        if (held != null) {
            held.held().add(sequence);
        } else if (has.size() < ChatLimits.MAX_AUTHORS) {
            has.put(author, new Frame.Held(author, 1, Ranges.of(sequence, sequence)));
        }
    }

    /** Records that the peer lacks messages that it had advertised. */
    public void removeHeld(NodeId author, long first, long last, boolean isFalseClaim) {
        Frame.Held held = has.get(author);
        if (held != null) {
            held.held().remove(first, last);
            if (isFalseClaim) {
                falseClaims.merge(author, 1, Integer::sum);
            }
        }
    }
}
