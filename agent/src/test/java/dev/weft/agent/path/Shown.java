package dev.weft.agent.path;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.world.Node;
import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The members as one agent lists them. */
record Shown(List<MemberJson> members) {
    static Shown by(Node node) {
        return new Shown(
                node.ask(agent -> agent.get("/v1/members", MembersJson.class)).members());
    }

    /** The member with the key that the machine's interface has. */
    Optional<MemberJson> member(Node other) {
        return other.key()
                .flatMap(key -> members.stream()
                        .filter(member -> member.wireguardKey().equals(key.toString()))
                        .findFirst());
    }

    String status(Node other) {
        return member(other).map(MemberJson::status).orElse("");
    }

    TunnelJson tunnel(Node other) {
        return member(other).map(MemberJson::tunnel).orElse(TunnelJson.NONE);
    }

    /** The addresses that the agent announces for its own machine. */
    Set<String> announced() {
        return members.stream()
                .filter(MemberJson::self)
                .flatMap(self -> self.endpoints().stream())
                .map(at -> Endpoint.parse(at).address().getHostAddress())
                .collect(Collectors.toSet());
    }
}
