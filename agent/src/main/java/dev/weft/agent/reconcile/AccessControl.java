package dev.weft.agent.reconcile;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.os.machine.FilterTable;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.IpPrefix;
import dev.weft.agent.reconcile.plan.AccessTable;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the access rules that bind this machine. If it cannot, the machine stays in the mesh unfiltered, and reports
 * this both locally and to other members.
 */
public final class AccessControl {
    static final long RETRY_MILLIS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final Machine machine;
    private final String interfaceName;
    private final int listenPort;
    private final SteadyTime clock;
    private final FilterTable table;
    private final RulesInForce inForce = new RulesInForce();
    private List<IpPrefix> mesh = List.of();
    private AccessTable written = AccessTable.NONE;
    private @Nullable View writtenFor;
    private List<AuthorRules> writtenFrom = List.of();
    private int writtenUntracked;
    /** The table that nft rejected, and when to retry it. */
    private String refused = "";

    private long retryAtMillis;
    private String trouble = "";
    private volatile State state = State.FREE;
    private volatile OwnRules own = OwnRules.NONE;
    private volatile @Nullable NodeId self;

    /** Whether this machine enforces the rules that bind it. */
    public enum State {
        /** No rules bind this machine. */
        FREE,
        ENFORCED,
        /** Rules bind this machine, but it cannot enforce them. */
        OPEN
    }

    AccessControl(Machine machine, InterfaceConfig config, SteadyTime clock) {
        this.machine = machine;
        this.interfaceName = config.name();
        this.listenPort = config.listenPort();
        this.clock = clock;
        this.table = machine.filterTable(AccessTable.nameOf(interfaceName));
    }

    /** Sets the rules from this machine's own settings. */
    public void use(OwnRules ofSettings) {
        own = ofSettings;
    }

    public OwnRules own() {
        return own;
    }

    /** The rules that are in force at this moment. */
    public Rulebook rulebook(View now) {
        Rulebook signed = inForce.at(now, wallMillis(), clock.monotonicMillis());
        NodeId node = self;
        return node == null ? signed : signed.with(own, now, node);
    }

    /** Tracks the time left on trials, and rules that cannot be read. */
    public RulesInForce inForce() {
        return inForce;
    }

    public long wallMillis() {
        return (clock.epochSeconds() + clock.setAheadSeconds()) * 1_000;
    }

    public long monotonicMillis() {
        return clock.monotonicMillis();
    }

    /** TCP connections with members. */
    public List<Connection> connections(View now) {
        return machine.connections(rangesOf(now));
    }

    private static List<IpPrefix> rangesOf(View view) {
        return List.of(
                IpPrefix.parse(view.ipv4Range().toString()),
                new IpPrefix(view.ipv6Range().first(), Ipv6Range.PREFIX_LENGTH));
    }

    public State state() {
        return state;
    }

    /** Whether {@code nft}, which enforcing rules requires, is installed. */
    public boolean isPossible() {
        return table.isPossible();
    }

    /** Why rules that bind this machine are not enforced; empty when they are, or there are none. */
    public synchronized String trouble() {
        return trouble;
    }

    /** The desired nftables table. */
    synchronized AccessTable wanted(Snapshot snapshot) {
        View now = snapshot.view();
        self = snapshot.self();
        Rulebook rulebook = rulebook(now);
        List<AuthorRules> words = List.copyOf(rulebook.words());
        // A firewall that admits only replies needs to track the tunnel's outgoing packets.
        int untracked = !words.isEmpty() && table.isAlone() ? listenPort : 0;
        if (!now.equals(writtenFor) || !words.equals(writtenFrom) || untracked != writtenUntracked) {
            // Cached: needed on every check of the interface, and slow to build with many rules.
            written = AccessTable.of(rulebook.into(snapshot.self()), now, interfaceName, untracked);
            writtenUntracked = untracked;
            writtenFor = now;
            mesh = rangesOf(now);
            writtenFrom = words;
        }
        if (written.equals(AccessTable.NONE)) {
            is(State.FREE, "");
            return AccessTable.NONE;
        }
        if (!isPossible()) {
            is(State.OPEN, "nft is not installed: apt-get install nftables");
            return AccessTable.NONE;
        }
        if (clock.monotonicMillis() >= retryAtMillis) {
            refused = "";
        }
        return written;
    }

    private void is(State now, String reason) {
        String text = reason.isEmpty()
                ? ""
                : "access rules bind this machine, and it cannot enforce them, so it is open to all members: " + reason;
        if (!text.equals(trouble) && !text.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("interface", interfaceName)
                    .addKeyValue("reason", reason)
                    .log("access.open");
        }
        trouble = text;
        state = now;
    }

    /** The current table. A table that nft rejected counts as applied until the retry is due. */
    synchronized String read() {
        return refused.isEmpty() ? table.read() : refused;
    }

    /** Installs the table. A failure does not block the rest of the interface's setup. */
    synchronized void set(AccessTable wanted) {
        try {
            if (wanted.text().isEmpty()) {
                table.remove();
            } else {
                table.write(wanted.text(), wanted.connections(machine.connections(mesh), interfaceName));
                is(State.ENFORCED, "");
            }
            refused = "";
        } catch (CommandException e) {
            refused = wanted.text();
            retryAtMillis = clock.monotonicMillis() + RETRY_MILLIS;
            is(
                    State.OPEN,
                    "nft has refused them ("
                            + e.errorOutput().lines().findFirst().orElse("no reason given")
                            + "); 'nft list ruleset' has to work, and is tried again every minute");
        }
    }

    /** Removes the table once the interface is gone. */
    synchronized void remove() {
        table.remove();
        is(State.FREE, "");
    }
}
