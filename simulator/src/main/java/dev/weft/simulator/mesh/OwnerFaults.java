package dev.weft.simulator.mesh;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * In a governed run, owners promote and demote members while the other faults go on. Afterwards the founder's machine
 * uses the recovery phrase against each traitor that may have become an owner.
 */
final class OwnerFaults {
    private static final long MAX_PERIOD_MILLIS = 6_000;
    private static final long AGAIN_MILLIS = 500;
    private static final List<Role> ROLES = List.of(Role.OWNER, Role.OWNER, Role.ADMIN, Role.MEMBER);

    private final World world;
    private final Machines machines;
    private final RandomGenerator random;
    private final Set<NodeId> recovered = new HashSet<>();

    OwnerFaults(World world, Machines machines) {
        this.world = world;
        this.machines = machines;
        this.random = world.random;
    }

    void begin() {
        world.schedule.in(random.nextLong(1, MAX_PERIOD_MILLIS), () -> {
            if (world.isHarmful()) {
                setRole();
                begin();
            } else {
                recover();
            }
        });
    }

    private void setRole() {
        List<SimulatedNode> owners = world.nodes.stream()
                .filter(node -> node.isInRunningPhase()
                        && node.core().ledgerView().owners().contains(node.id))
                .toList();
        SimulatedNode target = world.anyNode();
        if (owners.isEmpty() || target.id.equals(world.nodes.get(0).id)) {
            return;
        }
        SimulatedNode owner = owners.get(random.nextInt(owners.size()));
        Role role = ROLES.get(random.nextInt(ROLES.size()));
        machines.command(owner, core -> {
            try {
                long sequence = core.ledger().feeds().headSequence(owner.id) + 1;
                core.sign(new TrustChange.SetRole(target.id, role), world.clock(owner));
                world.rights.signed(owner.id, sequence, target.id, role);
                world.roleChanged.add(target.id);
                world.report.count(role == Role.MEMBER ? Detail.DEMOTION : Detail.PROMOTION);
                world.note("node" + owner.index + " makes node" + target.index + " " + role.word());
            } catch (ControlPlaneException e) {
                world.note("node" + owner.index + " may not: " + e.getMessage());
            }
        });
    }

    /** Goes on for ever, because the founder may hear of a traitor only later. */
    private void recover() {
        SimulatedNode heir = world.nodes.get(0);
        for (SimulatedNode stolen : List.copyOf(world.nodes)) {
            boolean isDue = stolen.isTraitor && world.rights.mayBeOwner(stolen.id) && !recovered.contains(stolen.id);
            if (isDue
                    && heir.isRunning()
                    && heir.core().ledger().feeds().first(stolen.id).isPresent()) {
                // What a thief has put among the genuine entries can only be cut off with them.
                boolean isDone = recover(heir, stolen, stolen.lastGenuine) || recover(heir, stolen, 1);
                if (isDone) {
                    recovered.add(stolen.id);
                }
            }
        }
        world.schedule.in(AGAIN_MILLIS, this::recover);
    }

    private boolean recover(SimulatedNode heir, SimulatedNode stolen, long cut) {
        boolean[] done = new boolean[1];
        world.condemned.add(stolen.id);
        machines.command(heir, core -> {
            try {
                core.sign(
                        new TrustChange.Recover(world.phrase, List.of(new Loss(stolen.id, cut, null))),
                        world.clock(heir));
                world.rights.recovered(stolen.id, cut);
                world.report.count(Detail.RECOVERY);
                world.note("the phrase revokes node" + stolen.index + " after " + cut);
                done[0] = true;
            } catch (ControlPlaneException e) {
                world.note("no recovery yet: " + e.getMessage());
            }
        });
        return done[0];
    }
}
