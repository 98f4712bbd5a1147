package dev.weft.agent.plane;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.planes.MembersFile;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneComparison;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.controlplane.planes.PlaneState;
import dev.weft.controlplane.planes.PlaneSwitch;
import dev.weft.controlplane.surroundings.Mutex;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Switches between control planes and persists the choice across restarts. */
public final class PlaneKeeper implements PlaneControl {
    private final NodePlane node;
    private final PlaneSwitch planes;
    private final PlaneSettings settings;
    private final Path stateFolder;
    private final Mutex changing = new Mutex();
    private final Clock clock;
    private final PlaneFollower follower = new PlaneFollower(this);
    private volatile StoredPlaneChoice note;
    /** Why this machine cannot follow an admin's order; otherwise empty. */
    private volatile String refusal = "";

    /**
     * Creates the keeper for a node that is not running yet, starting with the last plane used.
     *
     * @param settings the default when no plane has been chosen
     */
    public PlaneKeeper(NodePlane node, PlaneSettings settings, Path stateFolder, Underlay underlay, Clock clock) {
        this.node = node;
        this.settings = settings;
        this.stateFolder = stateFolder;
        this.clock = clock;
        this.note = StoredPlaneChoice.read(stateFolder, settings);
        this.planes = PlaneSwitch.of(node, note.choice(), underlay, clock);
    }

    @Override
    public void follow(Snapshot snapshot) {
        follower.checkForOrder(snapshot);
    }

    @Override
    public void onChange(Runnable action) {
        planes.onChange(kind -> action.run());
    }

    @Override
    public void stopFollowing() {
        follower.close();
    }

    @Override
    public List<JournalLine> journal() {
        return planes.journal().lines();
    }

    public PlaneSwitch planes() {
        return planes;
    }

    /** The control plane attributes for this machine's announcement; empty in the default case. */
    public Map<String, String> attributes() {
        PlaneKind kind = planes.state().choice().kind();
        Map<String, String> attributes = new TreeMap<>();
        if (kind != PlaneKind.GOSSIP) {
            attributes.put(Service.MESH_PLANE, kind.word());
        }
        PlaneOrder order = note.order();
        if (order != null) {
            attributes.putAll(order.attributes());
        }
        return attributes;
    }

    @Override
    public PlaneJson state() {
        PlaneState state = planes.state();
        Instant asOf = state.freshness().asOf();
        return new PlaneJson(
                state.choice().kind().word(),
                source(state.choice()),
                text(state.since()),
                asOf == null ? null : text(asOf),
                problem());
    }

    @Override
    public Optional<CoordinatorAddress> coordinator() {
        return Optional.ofNullable(planes.state().choice().coordinator());
    }

    /** Describes any control plane problem to the user; empty when all is well. */
    public String problem() {
        PlaneState state = planes.state();
        String stale = state.freshness().trouble();
        if (stale.isEmpty()) {
            return refusal;
        }
        Instant asOf = state.freshness().asOf();
        return "control plane " + state.choice() + ": " + stale
                + (asOf == null ? "" : " (members are shown as of " + text(asOf) + ")")
                + (refusal.isEmpty() ? "" : "; " + refusal);
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static @Nullable String source(PlaneChoice choice) {
        CoordinatorAddress coordinator = choice.coordinator();
        Path file = choice.membersFile();
        return coordinator != null ? coordinator.place() : file == null ? null : file.toString();
    }

    @Override
    public PlaneCheckJson check(PlaneRequestJson request) {
        PlaneComparison comparison = planes.check(choice(request));
        Instant asOf = comparison.asOf();
        return new PlaneCheckJson(
                comparison.choice().kind().word(),
                source(comparison.choice()),
                asOf == null ? null : text(asOf),
                comparison.members(),
                comparison.changes().stream()
                        .map(change ->
                                new PlaneCheckJson.ChangeJson(change.member().toString(), change.name(), change.text()))
                        .toList(),
                comparison.lacks());
    }

    /** Fields missing from the request default to the settings. */
    private PlaneChoice choice(PlaneRequestJson request) {
        String coordinator = request.coordinator();
        String key = request.coordinatorKey();
        String file = request.membersFile();
        try {
            PlaneKind kind = PlaneKind.parse(String.valueOf(request.plane()));
            CoordinatorAddress known = settings.coordinator();
            CoordinatorAddress wanted = coordinator == null && key == null
                    ? known
                    : CoordinatorAddress.parse(
                            coordinator != null ? coordinator : known == null ? "" : known.place(),
                            key != null ? key : known == null ? "" : known.key());
            return new PlaneSettings(kind, wanted, file == null ? settings.membersFile() : Path.of(file)).choice(kind);
        } catch (IllegalArgumentException e) {
            throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public PlaneJson use(PlaneRequestJson request) {
        PlaneChoice choice = choice(request);
        long now = clock.wallMillis();
        boolean all = Boolean.TRUE.equals(request.all());
        if (all) {
            requireAdmin();
        }
        // A local choice overrides earlier network-wide orders, but not later ones.
        change(choice, now, all ? PlaneOrder.of(choice, now) : note.order());
        return state();
    }

    private void requireAdmin() {
        Snapshot snapshot = planes.snapshot();
        if (snapshot.view().member(snapshot.self()).filter(Member::admin).isEmpty()) {
            throw new ControlPlaneException(
                    "only an admin can change the control plane of all machines, and this machine"
                            + " is not one; without --all the change is for this machine alone");
        }
    }

    /** Follows an admin's order. A failure is reported and leaves the old plane in place. */
    boolean follow(PlaneOrder order) {
        try {
            change(order.choice(settings), order.atMillis(), note.order());
            return true;
        } catch (ControlPlaneException | IllegalArgumentException e) {
            refusal = "an admin wants all machines to use the control plane " + order.plane()
                    + ", and this one cannot yet: " + e.getMessage();
            return false;
        }
    }

    long followedMillis() {
        return note.followedMillis();
    }

    private void change(PlaneChoice choice, long followedMillis, @Nullable PlaneOrder order) {
        changing.run(() -> {
            StoredPlaneChoice before = note;
            // Other nodes learn of this from the announcement after the switch.
            note = StoredPlaneChoice.of(choice, settings, followedMillis, order);
            try {
                planes.use(choice);
            } catch (RuntimeException e) {
                note = before;
                throw e;
            }
            refusal = "";
            note.write(stateFolder);
        });
    }

    @Override
    public String export() {
        return MembersFile.write(
                Surroundings.current().result(planes.ledger(), Surroundings.FOREVER),
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                node.keys().signing(),
                new BouncyCastleCrypto());
    }
}
