package dev.weft.simulator.scale;

import dev.weft.simulator.scale.network.LinkConditions;
import dev.weft.simulator.scale.network.Mesh;
import java.util.SplittableRandom;

/**
 * Pauses or slows members one after the other. Each should at worst be suspected, and all nodes should show it as alive
 * soon after it resumes.
 */
public final class PauseRun {
    private static final long BETWEEN_MILLIS = 20_000;
    private static final long STEP_MILLIS = 10;

    private static final long SLOW_MILLIS = 30_000;

    private final PausePlan plan;
    private final Mesh mesh;
    private final SplittableRandom random;

    /**
     * The results of a run.
     *
     * @param falseVerdicts how many incarnations were declared dead
     * @param shownDead how often a node started to show a member as dead
     * @param shownSuspect how many members any node showed as not alive after their fault had ended
     * @param back the time from resuming until all nodes show the member as alive; omits members that were not
     *     suspected
     */
    public record Outcome(PausePlan plan, long falseVerdicts, long shownDead, int shownSuspect, Distribution back) {}

    private PauseRun(PausePlan plan) {
        this.plan = plan;
        this.mesh = plan.rules().mesh(plan.nodes(), LinkConditions.withLoss(plan.lossPercent()), plan.seed());
        this.random = new SplittableRandom(~plan.seed());
    }

    public static Outcome of(PausePlan plan) {
        PauseRun run = new PauseRun(plan);
        return run.run(plan.kind() == PausePlan.Kind.STILL ? run::standStill : run::slowDown);
    }

    private void standStill(int member) {
        mesh.pause(member, plan.stillMillis());
        mesh.runUntil(mesh.now() + plan.stillMillis());
    }

    /** Simulates other load on the machine, which lets the member run only part of the time. */
    private void slowDown(int member) {
        long end = mesh.now() + SLOW_MILLIS;
        while (mesh.now() < end) {
            long still = random.nextLong(plan.stillMillis());
            mesh.pause(member, still);
            mesh.runUntil(mesh.now() + still + random.nextLong(plan.stillMillis()));
        }
    }

    private interface Harm {
        void to(int member);
    }

    private Outcome run(Harm harm) {
        Distribution back = new Distribution();
        int shownSuspect = 0;
        mesh.startAll(1_000);
        mesh.runUntil(ScalePlan.WARM_UP_MILLIS);
        mesh.tally.reset();
        for (int time = 0; time < plan.times(); time++) {
            int member = random.nextInt(mesh.size());
            harm.to(member);
            long wokenAt = mesh.now();
            long aliveAt = wokenAt;
            boolean doubted = false;
            while (mesh.now() < wokenAt + BETWEEN_MILLIS) {
                if (mesh.tally.notShownAlive(member) > 0) {
                    doubted = true;
                    aliveAt = mesh.now() + STEP_MILLIS;
                } else if (mesh.now() > wokenAt + BETWEEN_MILLIS / 2) {
                    break;
                }
                mesh.runUntil(mesh.now() + STEP_MILLIS);
            }
            if (doubted) {
                shownSuspect++;
                if (mesh.tally.notShownAlive(member) > 0) {
                    back.addNever();
                } else {
                    back.add(aliveAt - wokenAt);
                }
            }
        }
        return new Outcome(plan, mesh.tally.falseVerdicts(), mesh.tally.falseDeadShown(), shownSuspect, back);
    }
}
