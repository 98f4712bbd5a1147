package dev.weft.chat.core.files;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.core.files.FileState.Kind;
import dev.weft.chat.core.step.Connection;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file that is being downloaded piece by piece. */
final class Download {
    private static final int PIECE_BYTES = ChatLimits.MAX_PIECE_BYTES;

    /** The most pieces in flight, kept low so that messages on the same connection queue behind only a few. */
    static final int MAX_WINDOW = 8;

    private static final long FAST_MILLIS = 100;
    private static final long SLOW_MILLIS = 400;

    final FileId file;
    final long size;
    /** Bytes written to disk; the next two fields count the bytes received and requested. */
    long written;

    long came;
    private long asked;
    private final Deque<Long> askedAtMillis = new ArrayDeque<>();
    private int window = 2;

    @Nullable
    Connection source;

    /** The peers that supplied the pieces so far. */
    private final Set<NodeId> suppliers = new HashSet<>();

    /** Peers that were the only source of a corrupt download. */
    private final Set<NodeId> suspects = new HashSet<>();

    /**
     * Whether a download was corrupt. Later attempts then use a single source, so that the culprit can be identified.
     */
    private boolean wasDamaged;

    /** Whether the hash is being verified. */
    boolean isChecked;

    String problem = "";
    long retryAtMillis;
    long reportedAtMillis = Long.MIN_VALUE / 2;

    Download(FileId file, long size, long written) {
        this.file = file;
        this.size = size;
        from(written);
    }

    /** Abandons the outstanding requests; pieces that are already being written are kept. */
    void stop() {
        source = null;
        asked = came;
        askedAtMillis.clear();
    }

    /** Restarts the download after a hash mismatch. */
    void damaged() {
        wasDamaged = true;
        if (suppliers.size() == 1) {
            suspects.addAll(suppliers);
        }
        isChecked = false;
        from(0);
    }

    boolean isSuspect(NodeId peer) {
        return suspects.contains(peer);
    }

    FileState state() {
        if (!problem.isEmpty()) {
            return new FileState(Kind.FAILED, written, problem);
        }
        boolean isDownloading = source != null || isComplete();
        return !isDownloading && !suspects.isEmpty()
                ? new FileState(Kind.FAILED, written, "the download is corrupt: its hash does not match")
                : new FileState(isDownloading ? Kind.COMING : Kind.WAITING, written, "");
    }

    /** Clears past failures, so that every peer is tried again. */
    void clearFailures() {
        suspects.clear();
        problem = "";
    }

    void begin(Connection from) {
        if (wasDamaged && !suppliers.contains(from.peer)) {
            from(0);
        }
        suppliers.add(from.peer);
        source = from;
    }

    /** Restarts the download from the given offset. */
    void from(long bytes) {
        written = bytes;
        came = bytes;
        if (bytes == 0) {
            suppliers.clear();
        }
        stop();
    }

    boolean isComplete() {
        return written == size;
    }

    /** The length of the next piece to request; 0 when no request is due. */
    int nextLength() {
        boolean isFull = asked - written >= (long) window * PIECE_BYTES;
        return isFull ? 0 : (int) Math.min(PIECE_BYTES, size - asked);
    }

    /** Records a request for the next piece and returns its offset. */
    long ask(int length, long nowMillis) {
        long offset = asked;
        asked += length;
        askedAtMillis.add(nowMillis);
        return offset;
    }

    /** Accepts a piece if it is the next one expected, and adapts the window. */
    boolean takes(long offset, int length, long nowMillis) {
        if (askedAtMillis.isEmpty() || offset != came || length != Math.min(PIECE_BYTES, size - offset)) {
            return false;
        }
        long took = nowMillis - askedAtMillis.remove();
        if (took < FAST_MILLIS) {
            window = Math.min(MAX_WINDOW, window + 1);
        } else if (took > SLOW_MILLIS) {
            window = Math.max(1, window / 2);
        }
        came += length;
        return true;
    }

    /** When the oldest outstanding piece was requested. */
    long waitingSinceMillis() {
        return askedAtMillis.isEmpty() ? Long.MAX_VALUE : askedAtMillis.element();
    }
}
