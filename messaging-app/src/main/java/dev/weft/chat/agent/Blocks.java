package dev.weft.chat.agent;

import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the agent which members the access rules keep apart from this machine's service. */
record Blocks(AgentHttp http, AgentView view, String service) {
    private static final Logger LOG = LoggerFactory.getLogger(Blocks.class);

    /** A user waits for the answer, and each member takes two requests. */
    private static final int MAX_ASKED = 50;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Either side may dial, so a member is blocked only if the agent confirms it for both directions. */
    Set<NodeId> among(List<NodeId> unconnected) {
        Set<NodeId> blocked = new HashSet<>();
        AgentMember self = view.self().orElse(null);
        List<AgentMember> asked = view.members().stream()
                .filter(member -> member.status().isPresent() && unconnected.contains(member.id()))
                .limit(MAX_ASKED)
                .toList();
        try {
            for (AgentMember member : asked) {
                if (self != null && denies(self, member) && denies(member, self)) {
                    blocked.add(member.id());
                }
            }
        } catch (AgentException e) {
            LOG.atDebug()
                    .setMessage("agent.access.failed")
                    .addKeyValue("reason", e.getMessage())
                    .log();
        }
        return blocked;
    }

    private boolean denies(AgentMember from, AgentMember to) throws AgentException {
        Optional<Service> offered = to.service(service);
        if (offered.isEmpty()) {
            return false;
        }
        String path = "/v1/access?from=" + from.id() + "&to=" + to.id() + "&protocol=tcp&port="
                + offered.get().port();
        return !http.get(path, TIMEOUT).path("allowed").asBoolean(true);
    }
}
