package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.JoinTerms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who gets a former member's name from an owner's agent. The stories are in {@code NamesTest}. */
class VacatedNamesTest {
    private static final int VERSION_08 = 10;

    private final MadeUpMesh mesh = new MadeUpMesh("lab", "owner", Instant.parse("2026-01-02T03:04:05Z"));

    private int join(String name, int level) {
        int node = mesh.join(name, JoinTerms.NONE);
        call(node, name, level);
        return node;
    }

    private void call(int node, String name, int level) {
        Map<String, String> attributes = Map.of(FeatureLevel.ATTRIBUTE, String.valueOf(level));
        mesh.announce(node, name, List.of(new Service(Service.MESH, 51820, attributes)));
    }

    private void revoke(int node) {
        mesh.sign(new TrustChange.Revoke(mesh.id(node)));
    }

    private String nameOf(int node) {
        return String.valueOf(HostNames.byId(mesh.view()).get(mesh.id(node).toString()));
    }

    @Test
    void anUpgradeTakesNoNameAwayAndReservesTheOthers() {
        revoke(join("nas", VERSION_08));
        revoke(join("laptop", VERSION_08));
        int nas = join("nas-new", VERSION_08);
        int other = join("other", VERSION_08);
        call(nas, "nas", VERSION_08);
        assertThat(nameOf(nas)).as("before any owner is upgraded").isEqualTo("nas.weft");

        call(1, "owner", FeatureLevel.CURRENT);
        mesh.upkeep();
        call(other, "laptop", VERSION_08);
        mesh.checkpoint(1);
        mesh.upkeep();

        assertThat(nameOf(nas)).isEqualTo("nas.weft");
        assertThat(nameOf(other)).startsWith("laptop-");
    }

    @Test
    void pruningItsEarlierNameGainsAMemberNothing() {
        call(1, "owner", FeatureLevel.CURRENT);
        revoke(join("laptop", FeatureLevel.CURRENT));
        int other = join("other", FeatureLevel.CURRENT);
        call(other, "laptop", FeatureLevel.CURRENT);
        mesh.checkpoint(other);
        mesh.upkeep();

        assertThat(nameOf(other)).startsWith("laptop-");
    }

    @Test
    void aMemberHasItsNameBackOnceItsImitatorIsRevoked() {
        call(1, "owner", FeatureLevel.CURRENT);
        int nas = join("nas", FeatureLevel.CURRENT);
        int other = join("other", FeatureLevel.CURRENT);
        call(other, "nas", FeatureLevel.CURRENT);
        revoke(other);
        mesh.upkeep();

        assertThat(nameOf(nas)).isEqualTo("nas.weft");
    }
}
