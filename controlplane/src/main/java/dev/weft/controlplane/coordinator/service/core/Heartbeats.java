package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import java.util.Collection;

/**
 * Judges who is alive by when the machines were last heard.
 *
 * <pre>
 *   is        becomes   when
 *   any       alive     it reports, except just after a long stall
 *   alive     suspect   silent for {@link HeartbeatTimes#suspectMillis}, while others report
 *   suspect   dead      silent for {@link HeartbeatTimes#deadMillis}, while others report
 *   nothing   dead      not heard since the coordinator was started, and the grace is over, while others report
 *   alive     nothing   the coordinator has stalled or heard nobody for longer than the grace; dead follows as for a suspect
 * </pre>
 *
 * <p>Time does not count while the coordinator hears nobody (it is cut off itself) or wakes late (it stalled).
 */
final class Heartbeats {
    /** The coordinator normally wakes more often than this, so a longer gap means that it stalled. */
    static final long STANDSTILL_MILLIS = 400;

    private final HeartbeatTimes times;
    /** Time that does not count. */
    private long lostMillis;

    private long lastCheck = Long.MIN_VALUE;
    private long backlogUntil = Long.MIN_VALUE;
    private boolean anyHeard;
    private long lastHeard;

    /** Notified of each status change. */
    interface Listener {
        void changed(Machine machine, Heard heard);
    }

    Heartbeats(HeartbeatTimes times) {
        this.times = times;
    }

    /** Detects a stall of the coordinator itself. Must be called first in every turn. */
    long checkForStall(long now) {
        long stood = lastCheck == Long.MIN_VALUE ? 0 : now - lastCheck;
        lastCheck = now;
        if (stood <= STANDSTILL_MILLIS) {
            return 0;
        }
        lostMillis += stood;
        backlogUntil = stood > times.suspectMillis() ? now + times.heartbeatMillis() : backlogUntil;
        return stood;
    }

    /** Whether a report may have waited in the socket during a long stall, and so is no sign of life. */
    boolean mayBeOld(long now) {
        return now < backlogUntil;
    }

    /** Returns the current time minus the time that does not count. */
    long counted(long now) {
        return now - lostMillis;
    }

    /**
     * Records a machine's report.
     *
     * @return how long the coordinator was cut off from all machines; 0 if it was not
     */
    long heard(Machine machine, long now) {
        long silence = counted(now) - lastHeard;
        boolean wasCutOff = anyHeard && silence > times.evidenceMillis();
        if (wasCutOff) {
            lostMillis += silence;
        }
        anyHeard = true;
        lastHeard = counted(now);
        machine.heardAt = lastHeard;
        return wasCutOff ? silence : 0;
    }

    /** Looks for machines that are silent. */
    void judge(Collection<Machine> machines, long now, Listener listener) {
        for (Machine machine : machines) {
            long silent = counted(now) - machine.heardAt;
            boolean othersReport = anyHeard && lastHeard - machine.heardAt >= times.evidenceMillis();
            if (othersReport && isWorse(machine, silent)) {
                boolean isDead = machine.heard == Heard.NOTHING || silent >= times.deadMillis();
                listener.changed(machine, isDead ? Heard.DEAD : Heard.SUSPECT);
            }
        }
    }

    private boolean isWorse(Machine machine, long silentMillis) {
        return switch (machine.heard) {
            case NOTHING -> silentMillis >= (machine.wasAlive ? times.deadMillis() : times.graceMillis());
            case ALIVE -> silentMillis >= times.suspectMillis();
            case SUSPECT -> silentMillis >= times.deadMillis();
            case DEAD -> false;
        };
    }
}
