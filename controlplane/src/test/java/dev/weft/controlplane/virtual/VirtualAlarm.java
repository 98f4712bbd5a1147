package dev.weft.controlplane.virtual;

import dev.weft.controlplane.time.SystemTime;

/** Wakes a loop at the earliest of the times that it has asked for. */
public final class VirtualAlarm {
    private final VirtualProcess process = VirtualProcess.current();
    private final Runnable turn;
    private long dueMillis = Long.MAX_VALUE;

    public VirtualAlarm(Runnable turn) {
        this.turn = turn;
    }

    public void within(long millis) {
        long due = SystemTime.now().millis() + millis;
        if (due < dueMillis) {
            dueMillis = due;
            // The second hop lets a process that was paused find all its datagrams first.
            process.after(
                    millis,
                    () -> process.after(0, () -> {
                        if (dueMillis == due) {
                            dueMillis = Long.MAX_VALUE;
                            turn.run();
                        }
                    }));
        }
    }
}
