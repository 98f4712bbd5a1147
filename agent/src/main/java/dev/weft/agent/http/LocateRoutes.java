package dev.weft.agent.http;

import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.LocateRequestJson;
import dev.weft.agent.http.json.LocationJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.NameException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Takes a user's word on where a member is, and answers whether it was found there. */
record LocateRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        routes.post("/v1/locate", this::locate);
    }

    private void locate(Context context) throws IOException, InterruptedException {
        LocateRequestJson body = RequestBody.read(context, LocateRequestJson.class, AgentServer.MAX_BODY_BYTES);
        String node = body.node();
        String endpoint = body.endpoint();
        if (node == null) {
            throw Problem.ofField("node", "name the member to look for");
        }
        if (endpoint == null) {
            throw Problem.ofField("endpoint", "say where the member is: HOST or HOST:PORT");
        }
        PublicEndpoint where = RequestException.checked("endpoint", () -> PublicEndpoint.parse(endpoint));
        ManualSource.Outcome outcome = agent.locate(() -> otherMember(node), where);
        String nobody = " answered at UDP "
                + outcome.tried().stream().map(Endpoint::toString).collect(Collectors.joining(", "))
                + ". Check the address, and that machine's agent, firewall and clock. While it waits to join, run this on the machine that made its token";
        Member member = otherMember(node)
                .orElseThrow(() -> new Problem(404, "no member is called " + node + ", and no such machine" + nobody));
        if (!member.status().isPresent() && member.status() != MemberStatus.DEAD) {
            throw new Problem(409, member.name() + " is no longer a member, and no successor" + nobody);
        }
        Answers.json(
                context,
                new LocationJson(
                        NamedNodeJson.of(member),
                        outcome.confirmed().isPresent(),
                        outcome.tried().stream().map(Endpoint::toString).toList(),
                        outcome.heard().stream().map(Endpoint::toString).toList()));
    }

    private Optional<Member> otherMember(String node) {
        Snapshot snapshot = agent.snapshot();
        if (snapshot.standing() == Snapshot.Standing.REVOKED || snapshot.standing() == Snapshot.Standing.LEFT) {
            throw new Problem(409, "this machine is no longer a member: it needs a new invite");
        }
        KnownNames names = KnownNames.in(snapshot.view());
        Member member;
        try {
            member = ((KnownNames.Node) names.find(names.unaliased(node), KnownNames.Node.class::isInstance)).member();
        } catch (NameException e) {
            if (e.isAmbiguous()) {
                throw new Problem(409, String.valueOf(e.getMessage()));
            }
            return Optional.empty();
        }
        Member holder = snapshot.view().holderOf(member.id()).orElse(member);
        if (holder.id().equals(snapshot.self())) {
            throw new Problem(409, holder.name() + " is this machine: name the member that it should look for");
        }
        return Optional.of(holder);
    }
}
