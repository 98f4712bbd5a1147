package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.List;
import java.util.function.Supplier;

/** A copy of a ledger on which its node tries decisions. Nothing in it is really signed. */
final class Draft {
    private static final PrivateKey32 NO_KEY = PrivateKey32.fromBytes(new byte[PublicKey32.BYTES]);

    private final Ledger ledger;
    private final long wallMillis;

    /** @param twins see {@link Ledger#twins} */
    Draft(Supplier<Ledger> twins, long wallMillis) {
        this.ledger = twins.get();
        this.wallMillis = wallMillis;
    }

    Draft(Ledger original, long wallMillis) {
        this(original.twins(), wallMillis);
    }

    Ledger ledger() {
        return ledger;
    }

    void apply(Plan plan) {
        plan.signed().forEach(this::offer);
        write(plan.events());
    }

    void write(List<? extends Event> events) {
        for (Event event : events) {
            RolePlan.takingBefore(event, ledger, Long.MAX_VALUE).ifPresent(taking -> offer(next(taking)));
            offer(next(event));
        }
    }

    private Entry next(Event event) {
        Entry head = ledger.feeds().head(ledger.self()).orElseThrow();
        return Entry.sign(
                NonVerifyingCrypto.CRYPTO,
                NO_KEY,
                head.authorKey(),
                head.sequence() + 1,
                head.hash(),
                HybridTime.next(head.time(), wallMillis),
                EventCodec.kind(event),
                EventCodec.encode(event));
    }

    private void offer(Entry entry) {
        Verdict verdict = ledger.offer(entry);
        if (!verdict.isTaken()) {
            throw new ControlPlaneException(
                    "the ledger would refuse this (" + verdict.word() + "): nothing was signed");
        }
    }
}
