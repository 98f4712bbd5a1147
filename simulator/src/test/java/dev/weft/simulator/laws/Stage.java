package dev.weft.simulator.laws;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import dev.weft.controlplane.routing.Guest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A {@link World} with three owners, for directed histories. It checks laws 1 and 2 at each step too. */
final class Stage {
    final World world;
    final Machine founder;
    final Machine anna;
    final Machine boris;

    Stage() {
        this(Limits.DEFAULT);
    }

    Stage(Limits limits) {
        this(limits, true);
    }

    /** Only without a recovery phrase does an owner remove a more senior one. */
    Stage(Limits limits, boolean hasPhrase) {
        world = new World(new Random(1), limits, new RetentionConfig(1, 0, 1), new TreeMap<>(), hasPhrase);
        founder = world.machines.get(0);
        anna = join(founder, Role.OWNER, null);
        boris = join(founder, Role.OWNER, null);
        heal();
    }

    /** Only the inviter hears of the newcomer. */
    Machine join(Machine inviter, Role role, @Nullable Machine replaced) {
        return world.join(invite(inviter, role, replaced), inviter);
    }

    InviteToken invite(Machine inviter, Role role, @Nullable Machine replaced) {
        Plan vacating = replaced == null
                ? Plan.of(List.of())
                : inviter.plan(new TrustChange.Replace(new TrustChange.Revoke(replaced.id)));
        return inviter.inviter.issue(Duration.ofDays(1), role, replaced == null ? null : replaced.id, vacating);
    }

    /** In a network without a phrase, the founder names one. Only the heir hears of that. */
    RecoveryPhrase phraseFor(Machine heir) {
        sign(founder, new TrustChange.SetRecoveryKey(Machine.CRYPTO.signingPublicKey(world.phrase.key())));
        world.pull(heir, founder);
        return world.phrase;
    }

    void heal() {
        world.settle(world.machines);
    }

    List<Entry> sign(Machine machine, TrustChange change) {
        world.pass(Duration.ofSeconds(2));
        return world.sign(machine, change);
    }

    void setRole(Machine machine, Machine target, Role role) {
        sign(machine, new TrustChange.SetRole(target.id, role));
    }

    /** @param address null to remove the name */
    void name(Machine machine, String name, @Nullable String address) {
        sign(machine, new TrustChange.State<>(Walk.NAMES, name, address));
    }

    void revoke(Machine machine, Machine target, long cut) {
        sign(machine, new TrustChange.Revoke(target.id, OptionalLong.of(cut), Readmissions.NONE));
    }

    TrustChange newGuest(Machine owner, String name) {
        String key = Machine.CRYPTO
                .agreementPublicKey(PrivateKey32.random(world.setting.random()))
                .toString();
        GuestPlan plan = new GuestPlan(owner.ledger.view(), owner.id, world.now() / 1_000);
        return new TrustChange.State<>(
                Guest.TOPIC, name, plan.added(name, new GuestPlan.Request(key, null, null, null, null)));
    }

    /** The machine starts from the backup before its link is up, which forks its feed. */
    Machine restore(Machine old, List<Entry> backup) {
        world.pass(Duration.ofSeconds(2));
        Machine machine = world.restart(old, backup);
        world.write(machine, machine::announce);
        return machine;
    }

    void checkpoint(Machine machine) {
        world.pass(Duration.ofSeconds(2));
        world.keepHouse(machine, machine::retain);
    }

    static List<Entry> backup(Machine machine) {
        return machine.ledger.feeds().held();
    }

    static long head(Machine machine) {
        return machine.ledger.feeds().headSequence(machine.id);
    }

    static Map<String, String> names(Machine machine) {
        return machine.ledger.view().facts().of(Walk.NAMES).stream().collect(Collectors.toMap(Fact::key, Fact::value));
    }

    static Map<NodeId, Role> roles(Machine machine) {
        return Outcome.of(machine.ledger).roles();
    }
}
