package dev.weft.agent.testing;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.JoinTerms;
import java.util.List;
import java.util.Map;

/** Makes the members of a sample look as if they had joined with terms. */
public final class SampleTerms {
    private SampleTerms() {}

    public static Snapshot onTheOthers(Snapshot snapshot) {
        List<Member> members = snapshot.view().members().stream()
                .map(old -> old.id().equals(snapshot.self())
                        ? old
                        : new Member(
                                old.id(),
                                old.name(),
                                old.status(),
                                old.incarnation(),
                                old.since(),
                                old.cause(),
                                old.admin(),
                                old.meshIp4(),
                                old.meshIp6(),
                                old.wireguardKey(),
                                old.endpoints(),
                                old.controlEndpoints(),
                                old.services(),
                                old.forked(),
                                old.inviter(),
                                new JoinTerms(List.of("ci"), 600)))
                .toList();
        return new Snapshot(
                snapshot.version(),
                snapshot.self(),
                snapshot.standing(),
                snapshot.view().withMembers(members),
                snapshot.reach(),
                Map.of());
    }
}
