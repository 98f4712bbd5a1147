package dev.weft.agent.decision;

import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.controlplane.rules.Expectations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All that one request of a user comes to. {@link Decisions} shows it, and signs it. */
public final class Decision {
    final List<TrustChange> changes;
    final Function<Signed, Object> answer;
    Function<Governance.Preview, List<String>> notes = preview -> List.of();
    Consumer<View> condition = after -> {};
    List<Revoking> revocations = List.of();
    boolean mayBreakExpectations;

    @Nullable
    TakeBack takeBack;

    @Nullable
    List<Expectations.Breach> breaches;

    @Nullable
    Supplier<RulesCheckJson> rules;

    /**
     * A decision that is stored.
     *
     * @param token that of its invite; empty if it has none
     * @param sequel checks and signs a further decision for the same user
     * @param stopping completes when the agent ends, which leaves a moment for a sequel
     */
    public record Signed(
            View before, View after, String token, Consumer<Decision> sequel, CompletableFuture<Void> stopping) {}

    /**
     * @param changes in an order in which no prefix opens more than the whole, since members may get only a prefix
     * @param answer to the request, once they are signed
     */
    public Decision(List<TrustChange> changes, Function<Signed, Object> answer) {
        this.changes = List.copyOf(changes);
        this.answer = answer;
    }

    /** One change, which is answered from the view after it. */
    public static Decision of(TrustChange change, Function<View, Object> answer) {
        return new Decision(List.of(change), signed -> answer.apply(signed.after()));
    }

    /** What its signer should know beside the difference. */
    public Decision noting(Function<Governance.Preview, List<String>> given) {
        notes = given;
        return this;
    }

    /** @param given throws if the network must not become like this */
    public Decision requiring(Consumer<View> given) {
        condition = given;
        return this;
    }

    /** The expectations that it breaks are shown, and do not refuse it: no rule may keep a lost device in. */
    public Decision despiteExpectations() {
        mayBreakExpectations = true;
        return this;
    }

    /** The revocations among its changes, with what each keeps out. */
    public Decision revoking(List<Revoking> given) {
        revocations = given;
        return despiteExpectations();
    }

    /** @param given what it undoes of a device's decisions; null for nothing */
    Decision takingBack(@Nullable TakeBack given) {
        takeBack = given;
        return this;
    }

    /** It signs a text of rules, which is judged with its line numbers, and with the expectations that it drops. */
    public Decision ofRules(Supplier<RulesCheckJson> check, List<Expectations.Breach> broken) {
        rules = check;
        breaches = broken;
        return this;
    }
}
