package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.desired.AccessTable;
import dev.weft.agent.reconcile.desired.DesiredState;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.reconcile.desired.UntrackedSockets;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The access rules that bind this machine at this moment. */
public final class AccessControl {
    private final Machine machine;
    private final SettingsRules settings;
    private final SteadyTime clock;
    private final RulesInForce inForce = new RulesInForce();

    AccessControl(Machine machine, SettingsRules settings, SteadyTime clock) {
        this.machine = machine;
        this.settings = settings;
        this.clock = clock;
    }

    public SettingsRules settings() {
        return settings;
    }

    /** The rules that are in force at this moment, including those of this machine's settings. */
    public Rulebook rulebook(Snapshot snapshot) {
        return inForce.at(snapshot.view(), wallMillis(), clock.monotonicMillis())
                .with(settings.resolve(snapshot).rules());
    }

    /** The same, and what they become as each trial ends. */
    Inputs.Rules rules(Snapshot snapshot) {
        Rulebook rulebook = rulebook(snapshot);
        AuthorRules own = settings.resolve(snapshot).rules();
        return new Inputs.Rules(
                rulebook,
                inForce
                        .trialEnds(
                                snapshot.view(), rulebook.above(snapshot.self()), wallMillis(), clock.monotonicMillis())
                        .stream()
                        .map(end -> new RulesInForce.TrialEnd(
                                end.trial(), end.afterwards().with(own)))
                        .toList());
    }

    /** The time until a trial expires. */
    public long millisLeft(SignedRules trial) {
        return inForce.millisLeft(trial, wallMillis(), clock.monotonicMillis());
    }

    /** See {@link RulesInForce#unreadable}. */
    public Optional<String> unreadable(SignedRules signed) {
        return inForce.unreadable(signed);
    }

    public long epochSeconds() {
        return clock.systemSeconds();
    }

    private long wallMillis() {
        return epochSeconds() * 1_000;
    }

    /** TCP connections with members. */
    public List<Connection> connections(View now) {
        return machine.connections(Ranges.mesh(now));
    }

    /**
     * The commands that must accompany the table when it is written now: the sockets that are older than any table, and
     * the time that a trial has left.
     */
    String elements(DesiredState desired, ActualKernel actual) {
        Footprint names = desired.routing().names();
        List<IpPrefix> mesh = desired.routing().topology().devices();
        UntrackedSockets untracked = Stream.of(names.meshInterface(), names.guestInterface())
                        .allMatch(name -> actual.of(name).peers().isEmpty())
                ? UntrackedSockets.NONE
                : UntrackedSockets.of(
                        machine.filterTables().listing(names.accessTable()),
                        () -> machine.connections(mesh),
                        () -> machine.udpServers(mesh));
        SignedRules trial = desired.access().trial();
        return untracked.commands(names.meshInterface())
                + (trial == null ? "" : AccessTable.startTrial(names.meshInterface(), millisLeft(trial)));
    }
}
