package dev.weft.chat.core;

import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.controlplane.time.AgeClock;
import dev.weft.controlplane.time.Moment;

/** Asks other chats for the time, until their clocks have confirmed this one. */
final class TimeExchange {
    private static final long PERIOD_MILLIS = 60_000;

    private final CoreContext context;
    private final Parts parts;
    private long nextAtMillis;

    TimeExchange(CoreContext context, Parts parts, Moment now) {
        this.context = context;
        this.parts = parts;
        this.nextAtMillis = now.millis() + PERIOD_MILLIS;
    }

    void askIfDue(Moment now) {
        AgeClock age = context.age(now);
        if (now.millis() >= nextAtMillis && !age.isConfirmed()) {
            nextAtMillis = now.millis() + PERIOD_MILLIS;
            // A chat that does not erase is of version 0.8, and would count the frame as bad input.
            parts.connections.all().stream()
                    .filter(connection -> parts.peers.erases(connection.peer))
                    .limit(AgeClock.MAX_OTHER_CLOCKS)
                    .forEach(connection -> context.send(connection, new Frame.Time(age.reading(), false)));
        }
    }

    void take(Connection from, Frame.Time time, Moment now) {
        AgeClock age = context.age(now);
        age.hear(from.peer, time.reading());
        if (!time.isAnswer()) {
            context.send(from, new Frame.Time(age.reading(), true));
        }
    }
}
