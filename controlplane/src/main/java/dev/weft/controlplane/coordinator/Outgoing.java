package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the actions that the client's core requests. */
final class Outgoing {
    private List<byte[]> datagrams = new ArrayList<>();
    private List<Entry> entries = new ArrayList<>();
    private @Nullable Map<NodeId, MemberStatus> statuses;
    private @Nullable Ask ask;

    /**
     * An HTTPS request. The next one is sent only after this one is answered.
     *
     * @param path the URL path
     * @param body JSON
     * @param token empty for the registration
     */
    record Ask(String path, byte[] body, String token) {}

    /**
     * The result of a request.
     *
     * @param status the HTTP status; 0 if there was no response
     * @param body JSON
     * @param failure why there was no response
     */
    record Answer(int status, byte[] body, Failure failure, String reason) {
        static Answer none(Failure failure, String reason) {
            return new Answer(0, new byte[0], failure, reason);
        }

        boolean isGood() {
            return status == 200;
        }
    }

    /** Why a request was not answered. */
    enum Failure {
        NONE,
        UNREACHABLE,
        /** The server does not have the coordinator's key. */
        OTHER_KEY
    }

    /**
     * The actions of one step.
     *
     * @param statuses null if unchanged; must be copied, because the core keeps modifying the map
     */
    record Step(
            List<byte[]> datagrams,
            List<Entry> entries,
            @Nullable Map<NodeId, MemberStatus> statuses,
            @Nullable Ask ask) {}

    void send(byte[] datagram) {
        datagrams.add(datagram);
    }

    void deliver(List<Entry> arrived) {
        entries.addAll(arrived);
    }

    void show(Map<NodeId, MemberStatus> all) {
        statuses = Collections.unmodifiableMap(all);
    }

    void ask(Ask request) {
        ask = request;
    }

    Step take() {
        Step step = new Step(datagrams, entries, statuses, ask);
        datagrams = new ArrayList<>();
        entries = new ArrayList<>();
        statuses = null;
        ask = null;
        return step;
    }
}
