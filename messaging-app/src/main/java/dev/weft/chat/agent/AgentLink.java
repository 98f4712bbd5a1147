package dev.weft.chat.agent;

import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Backoff;
import dev.weft.program.client.EventReader;
import dev.weft.program.client.EventReader.Event;
import dev.weft.program.json.Json;
import dev.weft.program.json.MalformedJsonException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Follows the local agent on a dedicated thread, and has it announce a service. Whenever the event stream ends, it is
 * reopened where it left off.
 *
 * <p>Only the Unix socket is used: any local program could bind the agent's TCP port while no agent is running, and the
 * member list decides whose messages are accepted.
 */
public final class AgentLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLink.class);
    private static final long CLOSE_MILLIS = 5_000;
    private static final long FIRST_RETRY_MILLIS = 250;
    private static final long LONGEST_RETRY_MILLIS = 5_000;
    private static final String NOT_YET = "not announced yet";
    /** How many times an announcement is restored after another program has changed it. */
    private static final int MAX_LOST = 3;

    private final AgentHttp http;
    private final Function<AgentView, Optional<Service>> offer;
    private final AgentListener listener;
    private final Members members;
    private final Backoff backoff = new Backoff(FIRST_RETRY_MILLIS, LONGEST_RETRY_MILLIS);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "weft-chat-agent");
    private AgentView network = new AgentView(new NetworkId(0, 0), "", List.of());
    private volatile AgentView reported = network;
    private String lastEventId = "";
    private String announceProblem = NOT_YET;
    private boolean wasInForce;
    private int lost;

    /**
     * Prepares a link; {@link #start} connects it.
     *
     * @param offer the service to announce; empty to leave the current announcement as it is
     */
    public AgentLink(Path socket, Function<AgentView, Optional<Service>> offer, AgentListener listener) {
        this.http = new AgentHttp(socket);
        this.offer = offer;
        this.listener = listener;
        this.members = new Members(this::explain);
    }

    public void start() {
        thread.start();
    }

    /** Those of the members with which the access rules allow no connection. Asks the agent on the caller's thread. */
    public Set<NodeId> blocked(String service, List<NodeId> among) {
        return new Blocks(http, reported, service).among(among);
    }

    private void run() {
        while (closing.getCount() > 0) {
            String cause;
            try {
                follow();
                cause = "the agent closed its event stream";
            } catch (AgentException | IOException e) {
                cause = String.valueOf(e.getMessage());
            } catch (RuntimeException | Error e) {
                // If this thread ended, the member list would freeze and still look fresh. Start over with a whole
                // list.
                cause = "the chat failed to follow the agent: " + e;
                lastEventId = "";
            }
            if (closing.getCount() > 0) {
                LOG.atWarn()
                        .setMessage("agent.unreachable")
                        .addKeyValue("reason", cause)
                        .log();
                listener.unreachable(cause);
                pause(backoff.next());
            }
        }
    }

    private void follow() throws AgentException, IOException {
        network = nobodyYet();
        try (InputStream stream = http.events(lastEventId)) {
            LOG.atInfo()
                    .setMessage("agent.connected")
                    .addKeyValue("network", network.network())
                    .log();
            if (!lastEventId.isEmpty()) {
                reportMembers();
            }
            EventReader events = new EventReader(stream, "the agent");
            for (Event event = events.next(); event != null && closing.getCount() > 0; event = events.next()) {
                heard(event);
                backoff.reset();
            }
        }
    }

    private void heard(Event event) throws IOException {
        if (event.isHeartbeat()) {
            if (!announceProblem.isEmpty()) {
                announce();
            }
            return;
        }
        try {
            members.apply(event.name(), Json.tree(event.data()));
        } catch (MalformedJsonException e) {
            throw new IOException("an event from the agent is not valid JSON", e);
        }
        lastEventId = event.id();
        LOG.atDebug()
                .setMessage("agent.event")
                .addKeyValue("id", event.id())
                .addKeyValue("kind", event.name())
                .log();
        announce();
        reportMembers();
    }

    /** Fetches the network's id and name, as a view without members. */
    private AgentView nobodyYet() throws AgentException {
        JsonNode network = http.get("/v1/status").path("network");
        try {
            return new AgentView(
                    NetworkId.parse(network.path("id").asString()),
                    network.path("name").asString(),
                    List.of());
        } catch (IllegalArgumentException e) {
            throw new AgentException("the agent does not name its network: does it have another version?", e);
        }
    }

    private AgentView view() {
        return new AgentView(network.network(), network.networkName(), members.all());
    }

    private void reportMembers() {
        reported = view();
        listener.members(reported);
    }

    /** An announcement persists, even across agent restarts, but another program may have changed it. */
    private void announce() {
        AgentView view = view();
        Optional<Service> wanted = offer.apply(view);
        if (wanted.isEmpty()) {
            return;
        }
        Service service = wanted.get();
        boolean inForce =
                view.self().flatMap(self -> self.service(service.name())).equals(Optional.of(service));
        lost += wasInForce && !inForce ? 1 : 0;
        wasInForce = inForce;
        if (inForce) {
            announced("");
        } else if (lost > MAX_LOST) {
            announced("another program on this machine keeps announcing the service '" + service.name()
                    + "': stop one of the two");
        } else {
            put(service);
        }
    }

    private void put(Service service) {
        try {
            http.put(
                    "/v1/services/" + service.name(),
                    Map.of("port", service.port(), "attributes", service.attributes()));
            announced("");
        } catch (AgentException e) {
            announced("the agent does not announce this chat: " + e.getMessage());
        }
    }

    private void announced(String problem) {
        if (!problem.equals(announceProblem)) {
            announceProblem = problem;
            LOG.atInfo()
                    .setMessage(problem.isEmpty() ? "chat.announced" : "chat.announce.failed")
                    .addKeyValue("reason", problem)
                    .log();
            listener.announced(problem);
        }
    }

    private AgentMember explain(AgentMember member, String entry) {
        try {
            return Reasons.explain(member, entry, http.get("/v1/members/" + member.id() + "/explain"));
        } catch (AgentException e) {
            LOG.atDebug()
                    .setMessage("agent.explain.failed")
                    .addKeyValue("member", member.id())
                    .addKeyValue("reason", e.getMessage())
                    .log();
            return member.because(entry, "");
        }
    }

    private void pause(long millis) {
        try {
            closing.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            closing.countDown();
        }
    }

    /** Stops following the agent. The service stays announced. */
    @Override
    public void close() {
        closing.countDown();
        thread.interrupt();
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
