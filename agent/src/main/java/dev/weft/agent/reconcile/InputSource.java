package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.reconcile.desired.Memo;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Set;

/** Gathers the {@link Inputs} of the desired state from the parts that know them. */
final class InputSource {
    private final Machine machine;
    private final LocalSettings settings;
    private final AccessControl access;
    private final HostNetwork underlay;
    private final PathDriver paths;
    private final ResidentWatch residents;
    private final NetworkNotes notes;
    private final SteadyTime clock;
    private final Memo<Topology> signed = new Memo<>();
    private final Memo<Topology> ruled = new Memo<>();
    private Set<IpPrefix> attached = Set.of();

    InputSource(
            Machine machine,
            LocalSettings settings,
            AccessControl access,
            HostNetwork underlay,
            PathDriver paths,
            ResidentWatch residents,
            NetworkNotes notes,
            SteadyTime clock) {
        this.machine = machine;
        this.settings = settings;
        this.access = access;
        this.underlay = underlay;
        this.paths = paths;
        this.residents = residents;
        this.notes = notes;
        this.clock = clock;
    }

    /** Brings the parts up to date with a snapshot. No other method here writes to the state folder. */
    void follow(Snapshot snapshot) {
        residents.follow(snapshot.view(), snapshot.self());
        Topology topology = topology(snapshot);
        settings.follow(snapshot, topology);
        settings.rules().save(snapshot);

        // An offer keeps its note while it waits for an approval, or has lost that.
        attached = notes.noteAttached(ResidentWatch.offeredLans(snapshot.view(), snapshot.self()), underlay.routes());
    }

    Topology topology(Snapshot snapshot) {
        long seconds = clock.systemSeconds();
        return signed.of(
                        snapshot.view(),
                        List.of(snapshot.self(), seconds),
                        () -> Topology.of(snapshot.view(), snapshot.self(), seconds))
                .without(settings.choices().get().declined())
                .with(residents.residents(snapshot.view(), snapshot.self()));
    }

    Inputs read(Snapshot snapshot, ActualKernel actual, Inputs.Failures failures, boolean hasNft) {
        Inputs.Rules rules = access.rules(snapshot);
        Topology plain = topology(snapshot);
        Topology topology =
                ruled.of(snapshot.view(), List.of(plain, rules.values()), () -> plain.under(rules.rulebook()));
        Inputs.Settings chosen = settings.current();
        ActualInterface mesh = actual.of(chosen.mesh().name());
        return new Inputs(
                snapshot,
                topology,
                chosen,
                rules,
                new Inputs.Host(
                        underlay.mtu(),
                        underlay.addresses(),
                        underlay.gateways(),
                        underlay.onLink(),
                        underlay.routes(),
                        attached,
                        actual.routing(),
                        hasNft,
                        mesh.carriesIpv6(),
                        topology.forwards() && machine.passesIpv6()),
                paths.decisions(),
                failures);
    }
}
