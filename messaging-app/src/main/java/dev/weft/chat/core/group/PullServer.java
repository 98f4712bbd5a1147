package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.List;

/** Serves peers' requests for missing entries by any author. */
public final class PullServer {
    /** The bytes of entries in one response; the rest of the frame is reserved for overhead. */
    private static final int MAX_ENTRY_BYTES = ChatLimits.MAX_FRAME_BYTES - 2_048;

    private final CoreContext context;
    private final Feeds feeds;
    private final Peers peers;

    public PullServer(CoreContext context, Feeds feeds, Peers peers) {
        this.context = context;
        this.feeds = feeds;
        this.peers = peers;
    }

    public void answer(Connection connection, Frame.Pull pull, Moment now) {
        if (pull.first() > pull.last() || !connection.pulls.take(now.millis())) {
            context.counters.count("pulls.refused");
            return;
        }
        if (!peers.isAuthor(pull.author())) {
            context.send(connection, new Frame.Entries(pull.request(), 1, pull.last(), List.of()));
            return;
        }
        AuthorFeed feed = feeds.of(pull.author());
        List<byte[]> wires = new ArrayList<>();
        long coveredTo = pull.last();
        int bytes = 0;
        long first = Math.max(pull.first(), feed.base);
        for (Entry entry : feeds.range(pull.author(), first, pull.last(), ChatLimits.MAX_ENTRIES_PER_ANSWER + 1)) {
            bytes += entry.wireLength() + 4;
            if (bytes > MAX_ENTRY_BYTES || wires.size() == ChatLimits.MAX_ENTRIES_PER_ANSWER) {
                coveredTo = entry.sequence() - 1;
                break;
            }
            wires.add(entry.wire());
        }
        // Version 0.8 takes a stub for a forgery. It does not hold an omission against a peer whose base lies above it.
        boolean isWithheld = !peers.erases(connection.peer) && wires.removeIf(Stubs::isStub);
        long base = isWithheld ? Math.min(coveredTo + 1, ChatLimits.MAX_SEQUENCE) : feed.base;
        context.counters.count("pulls.given", wires.size());
        context.send(connection, new Frame.Entries(pull.request(), base, coveredTo, wires));
    }
}
