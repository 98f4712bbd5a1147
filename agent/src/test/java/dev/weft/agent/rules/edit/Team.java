package dev.weft.agent.rules.edit;

import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A ledger whose owners, node1 and node2, edit the rules for a laptop, a server and a NAS. */
final class Team {
    final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);

    Team() {
        Stream.of("node2", "laptop", "server", "nas").forEach(mesh::join);
        mesh.run(FeatureLevel.CURRENT, 1, 2, 3, 4, 5);
        mesh.setRole(mesh.id(2), Role.OWNER);
    }

    Rulebook rulebook() {
        return new RulesInForce().at(mesh.view(), mesh.now().toEpochMilli(), 0);
    }

    Snapshot snapshot(int node) {
        return Plain.snapshot(1, mesh.id(node), Snapshot.Standing.MEMBER, mesh.view());
    }

    Versions on(int node) {
        return new Versions(snapshot(node), rulebook(), mesh::copy, false);
    }

    RulesEdit edit(int node, String text) {
        return new RulesEdit(on(node), text, null, 0);
    }

    Runnable signApart(int node, String text, long trialMillis) {
        return mesh.after(Duration.ofSeconds(1))
                .signApart(node, edit(node, text).toSign(false).text(), trialMillis);
    }

    void sign(int node, String text) {
        signApart(node, text, 0).run();
    }

    /** Both owners change the base without knowing of each other. */
    Versions.Named diverge(String base, String first, String second) {
        sign(1, base);
        List.of(signApart(1, first, 0), signApart(2, second, 0)).forEach(Runnable::run);
        return on(1).present();
    }

    String text(Versions.Named version) {
        return on(1).names().write(version.file());
    }

    String export() {
        return Remarks.version(on(1).name()) + "\n" + text(on(1).present());
    }
}
