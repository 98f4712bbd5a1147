package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.wire.Message.Time;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.time.AgeClock;
import java.util.List;

/** Asks members for the time, until their clocks have confirmed this one. */
public final class TimeRequests {
    private static final long PERIOD_MILLIS = 60_000;

    private final CoreClock clock;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final Transmitter transmitter;
    private long nextAt;

    public TimeRequests(CoreClock clock, Ledger ledger, LedgerMembership members, Transmitter transmitter) {
        this.clock = clock;
        this.ledger = ledger;
        this.members = members;
        this.transmitter = transmitter;
    }

    public void start() {
        nextAt = clock.millis() + PERIOD_MILLIS;
    }

    /** It is in no hurry, so it wakes nobody by itself. */
    public void wake(long now) {
        if (nextAt > 0 && now >= nextAt && !clock.age().isConfirmed()) {
            nextAt = now + PERIOD_MILLIS;
            Packet request = Packet.of(new Time(clock.age().reading(), false), List.of());
            members.present().stream()
                    .filter(peer -> ledger.record(peer)
                            .filter(NodeRecord::readsMasksAndTimes)
                            .isPresent())
                    .limit(AgeClock.MAX_OTHER_CLOCKS)
                    .forEach(peer -> transmitter.send(peer, request, now));
        }
    }
}
