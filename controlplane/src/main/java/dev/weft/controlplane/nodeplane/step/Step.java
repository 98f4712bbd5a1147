package dev.weft.controlplane.nodeplane.step;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The effects of one step of the core, to be carried out in this order: store, then send.
 *
 * @param store entries to keep
 * @param prunings the entries that may be dropped
 * @param sync whether these entries and all earlier ones must be on disk before anything is sent
 * @param isSigned whether one of them was signed here
 * @param sends datagrams
 * @param logs lines to log
 * @param viewChanged whether there is a new view to publish
 */
public record Step(
        List<Entry> store,
        List<Pruning> prunings,
        boolean sync,
        boolean isSigned,
        List<Send> sends,
        List<LogEvent> logs,
        boolean viewChanged) {
    /**
     * A datagram and its destination.
     *
     * @param probe set if the sender needs to know when the host refuses it
     */
    public record Send(
            InetSocketAddress address,
            byte[] datagram,
            @Nullable Probe probe) {}

    /** A probe of the detector. */
    public record Probe(NodeId target, long id) {}

    /**
     * One line of the log.
     *
     * @param warning whether it needs the user's attention
     * @param name the event's name
     * @param fields the event's details, in order
     */
    public record LogEvent(boolean warning, String name, Map<String, Object> fields) {}
}
