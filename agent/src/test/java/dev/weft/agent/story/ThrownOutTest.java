package dev.weft.agent.story;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RevocationJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An admin is thrown out, and with it the machine that it invited after the cut. */
@Stories
class ThrownOutTest {
    private static final Duration CUT_OFF = ofSeconds(2);

    private List<Machine> staying;
    private Machine admin;
    private Machine invitee;
    private Set<PublicKey32> outKeys;

    @Test
    void aRevokedAdminAndItsLaterInviteeAreOutAtOnceAndStayOut(WorldStage stage) {
        staying = Mesh.of(stage, "owner", "server", "laptop");
        admin = stage.join(stage.machine("admin", Kind.PUBLIC), staying.get(0), "--admin");
        admin.weft("invite", "--valid", "1h");
        admin.set(Fault.STOPPED, true);
        admin.backUp();
        admin.start();
        Mesh.settle(stage, stayingAnd(admin));
        long cut = Mesh.member(staying.get(0), admin).orElseThrow().incarnation();
        invitee = stage.join(stage.machine("invitee", Kind.PUBLIC), admin);
        Mesh.settle(stage, stayingAnd(admin, invitee));
        Mesh.awaitAllPings(stage, stayingAnd(invitee), Mesh.SOON);
        outKeys = Set.of(Mesh.key(admin), Mesh.key(invitee));

        areCutOffEverywhere(stage, cut);
        stayOutAfterAllRestart(stage);
        staysOutWithAnOldCopyOfItsState(stage);
        rejoinsAsItsStatusAdvises(stage);
    }

    private void areCutOffEverywhere(Stage stage, long cut) {
        String adminId = Mesh.status(admin).node().id();
        String inviteeId = Mesh.status(invitee).node().id();
        RevocationJson done = staying.get(0)
                .ask(agent -> agent.post(
                        "/v1/revocations", new RevocationRequestJson("admin", cut, null, null), RevocationJson.class));
        stage.await("no interface has them as peers", CUT_OFF, this::areNoPeers);
        assertThat(done.id()).isEqualTo(adminId);
        assertThat(done.cut()).isEqualTo(cut);
        assertThat(done.openInvites()).isEmpty();
        assertThat(staying.get(0).get("/v1/invites").findValuesAsString("state"))
                .containsOnlyOnce("withdrawn");
        assertThat(done.alsoOut()).containsExactly(new NamedNodeJson(inviteeId, "invitee"));

        for (Machine out : List.of(admin, invitee)) {
            awaitThatItKnows(stage, out);
            assertThat(out.weft("status")).contains("this machine was revoked by owner", "weft join");
        }
        stage.await("their datagrams are dropped and counted", CUT_OFF, () -> dropped() > 0);
        assertThat(Mesh.allSee(staying, admin, "revoked")).isTrue();
        assertThat(staying.get(1).weft("explain", "admin")).contains("owner revoked it");
        assertThat(Mesh.says(staying.get(1), "explain", inviteeId))
                .contains(
                        "is not a member: the invite that it joined with has been cancelled since owner revoked admin");
        Mesh.awaitAllPings(stage, staying, Duration.ZERO);
    }

    private void stayOutAfterAllRestart(Stage stage) {
        stayingAnd(admin, invitee).forEach(machine -> machine.set(Fault.STOPPED, true));
        // As if it had been killed after it was told, and before it did anything about it.
        WorldStage.node(admin).kernel().type("wg set wg0 peer " + Mesh.key(staying.get(0)) + " allowed-ips ::/0");
        stayingAnd(admin, invitee).forEach(Machine::start);
        Mesh.settle(stage, staying);
        watch(stage);
        List.of(admin, invitee).forEach(out -> awaitThatItKnows(stage, out));
        Mesh.awaitAllPings(stage, staying, Mesh.SOON);
    }

    private void staysOutWithAnOldCopyOfItsState(Stage stage) {
        admin.set(Fault.STOPPED, true);
        admin.restore();
        long before = dropped();
        admin.start();
        watch(stage);
        assertThat(dropped()).isGreaterThan(before);
        awaitThatItKnows(stage, admin);
    }

    private void rejoinsAsItsStatusAdvises(Stage stage) {
        assertThat(admin.weft("status")).containsSubsequence("this machine was revoked by", "weft invite", "weft join");
        assertThat(admin.weft("join", staying.get(0).weft("invite").strip())).contains("Ready to join");
        admin.start();
        Mesh.settle(stage, stayingAnd(admin));
        Mesh.awaitAllPings(stage, stayingAnd(admin), Mesh.SOON);
    }

    private void watch(Stage stage) {
        stage.within(ofSeconds(3), () -> {
            assertThat(areNoPeers()).isTrue();
            assertThat(Mesh.allSee(staying, admin, "revoked")).isTrue();
            assertThat(staying)
                    .allMatch(machine -> Mesh.member(machine, invitee).isEmpty());
            return false;
        });
    }

    private static void awaitThatItKnows(Stage stage, Machine out) {
        stage.await(
                out + " knows",
                ofSeconds(20),
                () -> Mesh.status(out).node().standing().equals("revoked"));
        stage.await("it has no peers", CUT_OFF, () -> Mesh.peers(out).isEmpty());
    }

    private boolean areNoPeers() {
        return staying.stream()
                .allMatch(machine -> Collections.disjoint(Mesh.peers(machine).keySet(), outKeys));
    }

    /** A machine that learns of its revocation at once has sent only introductions. */
    private long dropped() {
        return staying.stream()
                .map(machine -> Mesh.status(machine).controlPlane().counters())
                .mapToLong(counters -> counters.getOrDefault("dropped.revoked-sender", 0L)
                        + counters.getOrDefault("dropped.introduction-refused", 0L))
                .sum();
    }

    private List<Machine> stayingAnd(Machine... others) {
        return Stream.concat(staying.stream(), Stream.of(others)).toList();
    }
}
