package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.os.machine.FilterTable;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.AccessTable;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.plan.UntrackedSockets;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.RulesInForce.TrialEnd;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the access rules that bind this machine. If it cannot filter packets, it names the members that the rules
 * restrict, so that they get no tunnel at all.
 */
public final class AccessControl {
    static final long RETRY_MILLIS = 15_000;

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final Machine machine;
    private final String interfaceName;
    private final int listenPort;
    private final SteadyTime clock;
    private final FilterTable table;
    private final RulesInForce inForce = new RulesInForce();

    private @Nullable Inputs builtFrom;
    private AccessTable built = AccessTable.NONE;
    private List<IpPrefix> mesh = List.of();

    /** Why nft last rejected a table, and when to try again; empty once it has accepted one. */
    private String refusal = "";

    private long retryAtMillis;
    private boolean cannotFilter;
    private volatile String trouble = "";
    private volatile State state = State.FREE;
    private volatile SettingsRules settings = new SettingsRules(OwnRules.NONE, null);
    private volatile int controlPort;

    /** Whether this machine enforces the rules that bind it. */
    public enum State {
        /** No rules bind this machine. */
        FREE,
        ENFORCED,
        /** Rules bind this machine, but it cannot filter packets, so the members that they restrict have no tunnel. */
        CUT_OFF
    }

    /** nft has rejected the table. The pass must plan again before it adds any peer. */
    static final class TableRefusedException extends MachineException {
        private TableRefusedException(MachineException cause) {
            super(String.valueOf(cause.getMessage()), cause);
        }
    }

    /** Everything that a table depends on. */
    private record Inputs(
            View view,
            List<AuthorRules> ruleSets,
            List<SignedRules> trials,
            Topology topology,
            AccessTable.OwnPorts ports) {}

    AccessControl(Machine machine, InterfaceConfig config, SteadyTime clock) {
        this.machine = machine;
        this.interfaceName = config.name();
        this.listenPort = config.listenPort();
        this.clock = clock;
        this.table = machine.filterTable(AccessTable.nameOf(interfaceName));
    }

    /**
     * Sets what this machine's settings say.
     *
     * @param port on which this agent's control plane listens; the rules cover neither it nor WireGuard's
     */
    public void use(SettingsRules rules, int port) {
        settings = rules;
        controlPort = port;
    }

    public SettingsRules settings() {
        return settings;
    }

    /** The rules that are in force at this moment, including those of this machine's settings. */
    public Rulebook rulebook(Snapshot snapshot) {
        return inForce.at(snapshot.view(), wallMillis(), clock.monotonicMillis())
                .with(settings.resolve(snapshot).rules());
    }

    /** The time until a trial expires. */
    public long millisLeft(SignedRules trial) {
        return inForce.millisLeft(trial, wallMillis(), clock.monotonicMillis());
    }

    /** See {@link RulesInForce#unreadable}. */
    public Optional<String> unreadable(SignedRules signed) {
        return inForce.unreadable(signed);
    }

    private long wallMillis() {
        return clock.systemSeconds() * 1_000;
    }

    /** TCP connections with members. */
    public List<Connection> connections(View now) {
        return machine.connections(Ranges.mesh(now));
    }

    public State state() {
        return state;
    }

    /** Whether {@code nft}, which enforcing rules requires, is installed. */
    public boolean isPossible() {
        return table.isPossible();
    }

    /** Why rules that bind this machine are not enforced; empty when they are, or there are none. */
    public String trouble() {
        return trouble;
    }

    /** The desired nftables table. */
    synchronized AccessTable wanted(Snapshot snapshot, Topology topology) {
        View view = snapshot.view();
        Rulebook rulebook = rulebook(snapshot);
        AuthorRules own = settings.resolve(snapshot).rules();
        List<TrialEnd> trialEnds =
                inForce.trialEnds(view, rulebook.above(snapshot.self()), wallMillis(), clock.monotonicMillis()).stream()
                        .map(end -> new TrialEnd(end.trial(), end.afterwards().with(own)))
                        .toList();

        Inputs inputs = new Inputs(
                view,
                rulebook.ruleSets(),
                trialEnds.stream().map(TrialEnd::trial).toList(),
                topology,
                new AccessTable.OwnPorts(controlPort, listenPort));
        if (!inputs.equals(builtFrom)) {
            // Cached: needed on every check of the interface, and slow to build with many rules.
            built = AccessTable.of(rulebook, trialEnds, view, topology, interfaceName, inputs.ports());
            builtFrom = inputs;
            mesh = Ranges.mesh(view);
        }
        cannotFilter = false;
        if (built.equals(AccessTable.NONE)) {
            refusal = "";
            enter(State.FREE, "");
        } else if (!isPossible()) {
            cannotFilter = true;
            enter(State.CUT_OFF, "nft is not installed: apt-get install nftables");
        } else {
            cannotFilter = !refusal.isEmpty() && clock.monotonicMillis() < retryAtMillis;
        }
        return built;
    }

    /** Whether the table that was last {@link #wanted} cannot be written, so that a plan must not rely on it. */
    public synchronized boolean cannotFilter() {
        return cannotFilter;
    }

    private void enter(State now, String reason) {
        String text = reason.isEmpty()
                ? ""
                : "this machine cannot enforce the access rules that bind it, so it has cut off every member that"
                        + " they restrict: " + reason;
        if (!text.equals(trouble) && !text.isEmpty()) {
            LOG.atError()
                    .addKeyValue("interface", interfaceName)
                    .addKeyValue("reason", reason)
                    .log("access.cut-off");
        }
        trouble = text;
        state = now;
    }

    /** The current table. While none can be written, it is the wanted one, so that plans leave it alone. */
    synchronized String read() {
        return cannotFilter ? built.text() : state == State.CUT_OFF ? FilterTable.UNKNOWN : table.read();
    }

    /**
     * Installs the table.
     *
     * @param hasPeers whether flows may exist that began before any table
     * @throws TableRefusedException if that fails
     */
    synchronized void set(AccessTable wanted, boolean hasPeers) {
        if (wanted.text().isEmpty()) {
            remove();
            return;
        }
        try {
            UntrackedSockets untracked = hasPeers
                    ? UntrackedSockets.of(
                            table.listing(), () -> machine.connections(mesh), () -> machine.udpServers(mesh))
                    : UntrackedSockets.NONE;
            SignedRules trial = wanted.trial();
            table.write(
                    wanted.text(),
                    untracked.commands(interfaceName)
                            + (trial == null ? "" : AccessTable.startTrial(interfaceName, millisLeft(trial))));
            refusal = "";
            enter(State.ENFORCED, "");
        } catch (MachineException e) {
            refusal = e.getMessage() + "; trying again every " + RETRY_MILLIS / 1_000 + " s";
            retryAtMillis = clock.monotonicMillis() + RETRY_MILLIS;
            enter(State.CUT_OFF, refusal);
            throw new TableRefusedException(e);
        }
    }

    /** Removes the table. */
    synchronized void remove() {
        table.remove();
        cannotFilter = false;
        enter(State.FREE, "");
    }
}
