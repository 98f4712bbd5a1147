package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BannedPlaceTest {
    /** The stage judges what is in force after each entry, since a member may have only some of them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noClaimantGetsInWhileBothArePutOut(boolean annaIsFirst) {
        Stage stage = new Stage();
        Machine nas = stage.join(stage.founder, Role.MEMBER, null);
        Machine messenger = stage.join(stage.founder, Role.MEMBER, null);
        stage.heal();
        Machine first = stage.join(annaIsFirst ? stage.anna : stage.boris, Role.MEMBER, nas);
        stage.sign(stage.founder, new TrustChange.Revoke(nas.id));
        Machine second = stage.join(annaIsFirst ? stage.boris : stage.anna, Role.MEMBER, nas);

        // The founder hears of both at once.
        stage.world.pull(messenger, stage.anna);
        stage.world.pull(messenger, stage.boris);
        stage.world.pull(stage.founder, messenger);
        stage.heal();

        assertThat(Stage.roles(stage.founder)).doesNotContainKeys(nas.id, first.id, second.id);
    }

    @Test
    void aBanOutlastsTheLossOfItsSigner() {
        Stage stage = new Stage();
        Machine nas = stage.join(stage.founder, Role.MEMBER, null);
        stage.heal();
        stage.sign(stage.boris, new TrustChange.Revoke(nas.id));
        stage.world.pull(stage.anna, stage.boris);
        Machine successor = stage.join(stage.founder, Role.MEMBER, nas);
        stage.sign(stage.founder, new TrustChange.Revoke(stage.boris.id));

        stage.heal();

        assertThat(Stage.roles(stage.founder)).doesNotContainKeys(nas.id, successor.id);
    }
}
