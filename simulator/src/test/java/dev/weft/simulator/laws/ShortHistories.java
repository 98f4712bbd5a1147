package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Histories that the walk does not judge, for the planted bugs that only they find. */
public final class ShortHistories {
    private ShortHistories() {}

    /** The first failure; null if there is none. They draw nothing, so the seeds play no part. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        try {
            successorHasItsPlaceBeforeItsInviterHearsOfIt();
            tagOutlastsItsLastGuest();
            return null;
        } catch (AssertionError e) {
            return e.toString();
        }
    }

    private static void successorHasItsPlaceBeforeItsInviterHearsOfIt() {
        Stage stage = new Stage();
        Machine lost = stage.join(stage.founder, Role.MEMBER, null);
        InviteToken token = stage.invite(stage.founder, Role.MEMBER, lost);
        stage.heal();

        Machine successor = stage.world.join(token, stage.anna);

        assertThat(successor.ledger.view().successors()).containsEntry(lost.id, successor.id);
    }

    private static void tagOutlastsItsLastGuest() {
        Stage stage = new Stage();
        Machine owner = stage.founder;
        GuestPlan plan = new GuestPlan(owner.ledger.view(), owner.id, stage.world.now() / 1_000);
        String key =
                Machine.CRYPTO.agreementPublicKey(stage.anna.keys.control()).toString();
        stage.sign(
                owner,
                new TrustChange.State<>(
                        Guest.TOPIC,
                        "phone",
                        plan.added("phone", new GuestPlan.Request(key, null, null, List.of("kids"), null))));
        View view = owner.ledger.view();

        RuleFile file = RulesInForce.lasting(view).parse("deny tag:kids to all", owner.id, view, any -> false, false);

        assertThat(file.tags()).containsKey("kids");
    }
}
