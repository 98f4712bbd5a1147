package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.UnderlayUser;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.routing.ExitChoice;
import dev.weft.agent.routing.GuestsKey;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.SealedKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What this machine's settings and state folder contribute to the desired state. The agent's loop sets the key and the
 * relay; the rest belongs to the reconciler.
 */
public final class LocalSettings {
    private final Path stateFolder;
    private final int controlPort;
    private final int guestPort;
    private final SettingsRules rules;
    private final ExitChoice exit;
    private final RouteChoicesFile choices;
    private final GuestsKey guestsKey;

    private InterfaceConfig mesh;
    private volatile boolean relays;

    /** A new key that is already in the key file. */
    private volatile @Nullable PublicKey32 nextKey;

    private @Nullable InterfaceConfig guests;
    private Optional<SealedKey> lastSealed = Optional.empty();
    private String guestKeyFailure = "";

    /** @param controlPort on which the control plane listens; 0 for none */
    public LocalSettings(Path stateFolder, InterfaceConfig mesh, int controlPort, int guestPort, SettingsRules rules) {
        this.stateFolder = stateFolder;
        this.mesh = mesh;
        this.relays = mesh.relay();
        this.controlPort = controlPort;
        this.guestPort = guestPort;
        this.rules = rules;
        this.exit = new ExitChoice(stateFolder);
        this.choices = new RouteChoicesFile(stateFolder);
        this.guestsKey = new GuestsKey(mesh.privateKeyFile().resolveSibling(IdentityKeys.GUESTS_FILE));
    }

    Path stateFolder() {
        return stateFolder;
    }

    SettingsRules rules() {
        return rules;
    }

    public ExitChoice exit() {
        return exit;
    }

    public RouteChoicesFile choices() {
        return choices;
    }

    public GuestsKey guestsKey() {
        return guestsKey;
    }

    public InterfaceConfig mesh() {
        return mesh.withRelay(relays);
    }

    /** Signals that the key file holds a new key. The interface switches to it once the membership lists it too. */
    public void useKey(PublicKey32 key) {
        nextKey = key;
    }

    /** Whether to relay from the next pass on, which the changed announcement brings about. */
    public void relays(boolean now) {
        relays = now;
    }

    /** Takes a new key once it is announced, and installs the guests' key when it is needed. */
    void follow(Snapshot snapshot, Topology topology) {
        PublicKey32 next = nextKey;
        if (next != null
                && snapshot.view()
                        .member(snapshot.self())
                        .map(Member::wireguardKey)
                        .equals(Optional.of(next))) {
            mesh = mesh.withOwnKey(next);
        }
        guestKeyFailure = "";
        if (!topology.ownGuests().isEmpty()) {
            followGuestsKey(snapshot);
        }
    }

    /** A restored machine may learn of a guest before it gets its sealed key back. */
    private void followGuestsKey(Snapshot snapshot) {
        Optional<SealedKey> sealed = GuestsKey.sealedIn(snapshot);
        if (guests != null && sealed.equals(lastSealed) && Files.exists(guestsKey.file())) {
            return;
        }
        lastSealed = sealed;
        try {
            PublicKey32 key = guestsKey.install(snapshot);
            guests = new InterfaceConfig(
                    InterfaceNames.forGuests(mesh.name()), guestPort, guestsKey.file(), Guest.MTU, key, 0, false);
        } catch (KeyFileException e) {
            guests = null;
            guestKeyFailure = String.valueOf(e.getMessage());
        }
    }

    /** Why there can be no interface for the guests; empty if there can, or none is needed. */
    String guestKeyFailure() {
        return guestKeyFailure;
    }

    Inputs.Settings current() {
        return new Inputs.Settings(
                mesh(), guests, controlPort, guestPort, exit.get(), choices.get(), UnderlayUser.id());
    }
}
