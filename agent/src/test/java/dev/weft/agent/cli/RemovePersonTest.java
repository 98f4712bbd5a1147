package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.decision.json.RemovalJson;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Removing a person. Bob has a laptop by his invite, a desktop by the rules, a phone and an open invite. */
class RemovePersonTest {
    private static final JoinTerms BOB = new JoinTerms(List.of("bob"), 0);

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int laptop = mesh.join("laptop", BOB);
    private final int desktop = mesh.join("desktop");
    private final int server = mesh.join("server");
    private final String invite = mesh.after(Duration.ofSeconds(1)).invite(Role.MEMBER, BOB);
    private final Path folder;

    @AutoClose
    final AgentServer http;

    RemovePersonTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.run(FeatureLevel.CURRENT, 1, laptop, desktop, server);
        mesh.add(guest("phone", 7, "bob"));
        mesh.applyRules("tag bob = desktop\ntag carol =\nallow tag:bob to server");
        http = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private Guest guest(String name, int number, String... tags) {
        return new Guest(name, Samples.key(number), number, mesh.id(1), null, List.of(tags), false);
    }

    private CommandRun revoke(int node, String arguments) {
        agent.controlPlane.follow(mesh, node);
        return CommandRun.in(folder, ("revoke " + arguments).split(" ", -1));
    }

    private Rulebook rulebook() {
        return new RulesInForce().at(mesh.view(), mesh.now().toEpochMilli(), 0);
    }

    private RemovalPlan plan(Rulebook rulebook, String... words) {
        return RemovalPlan.of(List.of(words), mesh.id(1), mesh.copy(), rulebook, mesh.now());
    }

    @Test
    void dryRunAndRemovalNameTheSame() throws IOException {
        mesh.add(new Guest("orphan", Samples.key(8), 8, mesh.id(desktop), null, List.of(), false));

        for (String option : List.of("--dry-run", "--yes")) {
            CommandRun run = revoke(1, "Tag:Bob laptop --json " + option);
            assertThat(run.exitCode()).as(run.err()).isZero();
            JsonNode answer = new ObjectMapper().readTree(run.out());
            assertThat(answer.get("members").findValuesAsString("name")).containsExactly("laptop", "desktop");
            assertThat(answer.get("guests")).extracting(JsonNode::asString).containsExactly("phone");
            assertThat(answer.get("invites")).extracting(JsonNode::asString).containsExactly(invite);
            assertThat(answer.get("signed").asBoolean()).isEqualTo(option.equals("--yes"));
        }

        assertThat(Guest.in(mesh.view())).extracting(Fact::key).containsExactly("orphan");
        assertThat(revoke(1, "tag:bob --yes").err()).contains("nothing to remove");
    }

    @Test
    void namesNeedNoYesAndMayBeRepeated() {
        assertThat(revoke(1, "laptop phone").out())
                .contains("Revoked:\n  laptop (" + mesh.id(laptop) + ")\n  the guest phone\n");
        assertThat(revoke(1, "laptop desktop").out())
                .contains("laptop", "desktop")
                .doesNotContain(invite);
    }

    @Test
    void refusalsSignNothing() {
        mesh.setRole(mesh.id(server), Role.ADMIN);
        var _ = mesh.joinThrough(server, "runner");
        int entries = mesh.copy().entries().size();

        assertThat(revoke(1, "tag:bob").err()).contains("needs --yes", "laptop");
        assertThat(revoke(1, "tag:bbo server --yes").err()).contains("did you mean 'bob'?");
        assertThat(revoke(1, "tag: --yes").err()).contains("not a valid name");
        assertThat(revoke(1, "tag:carol --yes").err()).contains("no member or guest has tag:carol");
        assertThat(revoke(1, "tag:bob --cut 2").err()).contains("one member at a time");
        assertThat(revoke(1, "tag:bob node1 --yes").err()).contains("cannot revoke itself");
        assertThat(revoke(laptop, "tag:bob --yes").err()).contains("this machine has tag:bob");
        assertThat(revoke(server, "runner phone").err()).contains("only an owner can remove the guest phone");
        assertThatThrownBy(() -> new AgentClient(folder.resolve("run/weft.sock"))
                        .post(
                                "/v1/removals",
                                new RemovalJson.Request(List.of("runner", "laptop"), null, null),
                                RemovalJson.class))
                .hasMessageContaining("laptop can only be revoked by");
        assertThat(mesh.copy().entries()).hasSize(entries);
    }

    @Test
    void invitesCloseFirstAndASharedOneIsOnlyNamed() {
        RemovalPlan removal = plan(rulebook(), "tag:bob");

        assertThat(removal.changes()).startsWith(new TrustChange.Withdraw(invite));
        assertThat(removal.notes()).singleElement().asString().contains("stays open", "weft invite withdraw");
    }

    @Test
    void inviteForASuccessorClosesToo() {
        mesh.sign(new TrustChange.Revoke(mesh.id(desktop)));
        String successor =
                mesh.after(Duration.ofSeconds(1)).invite(Role.MEMBER, JoinTerms.replacing(mesh.id(desktop), List.of()));

        assertThat(plan(rulebook(), "tag:bob").invites()).containsExactly(invite, successor);
    }

    @Test
    void machineWithADisputedTagStaysAndIsNamed() {
        mesh.setRole(mesh.id(server), Role.OWNER);
        String holders = "tag bob = " + mesh.id(desktop);
        List.of(mesh.signApart(1, holders, 0), mesh.signApart(server, holders + ", " + mesh.id(server), 0))
                .forEach(Runnable::run);

        RemovalPlan removal = plan(rulebook(), "tag:bob");

        assertThat(removal.members()).extracting(Member::name).containsExactly("desktop", "laptop");
        assertThat(removal.notes().get(0)).contains("several versions").endsWith(": server");
    }

    @Test
    void selectionThatHasGrownSinceThePreviewIsRefused() {
        List<String> shown =
                List.of(mesh.id(laptop).toString(), mesh.id(desktop).toString(), "phone", invite);
        plan(rulebook(), "tag:bob").requireWithin(shown);
        mesh.applyRules("tag bob = desktop, server");

        assertThatThrownBy(() -> plan(rulebook(), "tag:bob").requireWithin(shown))
                .hasMessageContaining("more than the preview showed");
    }

    @Test
    void previewForAnOwnerNamesWhatItLetIn() {
        mesh.setRole(mesh.id(desktop), Role.OWNER);
        var _ = mesh.joinThrough(desktop, "runner");
        mesh.state(desktop, Guest.TOPIC, "tablet", guest("tablet", 8));
        mesh.add(guest("tablet", 8, "carol"));
        mesh.after(Duration.ofHours(2)).state(desktop, Guest.TOPIC, "watch", guest("watch", 9));

        assertThat(revoke(1, "desktop --dry-run").out()).contains("too: weft revoke tablet watch.");
        assertThat(revoke(1, "desktop --since=2026-01-02T04:00:00Z --dry-run").out())
                .contains("too: weft revoke tablet.");
        assertThat(revoke(1, "tag:bob tablet --dry-run").out())
                .contains("too: weft revoke watch.", "invited stay: runner", "weft recover");
    }
}
