package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.Setup;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.reconcile.SettingsRules;
import dev.weft.agent.routing.ExitChoice;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares an unpacked backup with the state that it replaces, and takes over what that one knows better. */
final class RestoredState {
    private static final Map<String, String> CHOICES = new TreeMap<>(Map.of(
            ExitChoice.FILE,
            "the choice of an exit",
            "route-choices",
            "the choice of routes",
            "plane.properties",
            "the choice of a control plane"));

    private final Backup backup;
    private final StoredState saved;
    private final AgentPaths here;
    private final RestorePreview preview;
    private StoredState result;
    private boolean isCompared;
    private boolean replacesAnother;
    private boolean isSame;

    RestoredState(Backup backup, StoredState saved, AgentPaths here, RestorePreview preview) {
        this.backup = backup;
        this.saved = saved;
        this.here = here;
        this.preview = preview;
        this.result = saved;
    }

    /** Whether this machine is in another network now, whose names mean nothing in the backup's. */
    boolean replacesAnotherNetwork() {
        return replacesAnother;
    }

    /** Whether this machine is the backup's member already. */
    boolean isSameMember() {
        return isSame;
    }

    /** Changes only the unpacked backup, and returns what that holds afterwards. */
    StoredState prepare(boolean keepsNewer) throws IOException {
        if (Setup.exists(here.stateFolder()) || Files.exists(here.stateFolder().resolve(Backup.LEDGER))) {
            compare(keepsNewer);
        }
        if (!isCompared && Risks.lasting(saved.view()).size() <= 1) {
            List<String> guests = Guest.in(saved.view()).stream().map(Fact::key).toList();
            preview.add(
                    "warning",
                    "the backup knows no other member that could tell what was decided since, so its rules apply again"
                            + (guests.isEmpty()
                                    ? ""
                                    : ", and these guests get in even if you have removed them: "
                                            + String.join(", ", guests))
                            + "; check 'weft rules' and 'weft guest'");
            preview.add(
                    "note",
                    "if members have joined since, run 'weft locate NODE ADDRESS' on whichever side cannot be reached;"
                            + " if they stay away, run 'weft invite' on one of them, after 'weft recover' if none is an admin, and 'weft join' here");
        } else if (!isCompared) {
            preview.add("note", "it has the members and rules of that time until it reaches a member");
        }
        return result;
    }

    private void compare(boolean keepsNewer) throws IOException {
        Optional<StoredState> intact = read(here);
        // A ledger outlasts the loss of a key, and the backup's keys open it if it is this member's.
        StoredState present = (intact.isPresent() ? intact : read(backup.paths())).orElse(null);
        isSame = present == null
                ? isUnchanged(IdentityKeys.FOLDER + "/" + IdentityKeys.SIGNING_FILE)
                : present.snapshot().self().equals(saved.snapshot().self());
        preview.add(
                "replaces",
                (present == null ? "a state that cannot be read" : present.title()) + ", in " + here.stateFolder());
        if (isSame) {
            CHOICES.forEach((file, choice) -> {
                if (!isUnchanged(file)) {
                    preview.add("undoes", choice);
                }
            });
            if (keepsNewer) {
                keepDeniedNames();
            }
        } else {
            boolean isSoleOwner = present != null
                    && present.view()
                            .owners()
                            .bySeniority()
                            .equals(List.of(present.snapshot().self()));
            preview.add(
                    "warning",
                    "the backup does not hold the keys that are here now"
                            + (isSoleOwner ? ", which are those of that network's only owner" : "")
                            + ": keep the folder that is put aside");
        }
        if (present == null) {
            return;
        }
        replacesAnother = !present.view().network().equals(saved.view().network());
        isCompared = !replacesAnother;
        // A machine that the members refuse for its forks needs the older ledger.
        if (keepsNewer
                && isSame
                && present.snapshot().standing() == Snapshot.Standing.MEMBER
                && present.continues(saved)) {
            keepLedger();
        } else if (isCompared) {
            preview.addChanges("undoes", present, saved);
        }
    }

    /** Reads a copy of the present ledger, with the other files of this state; empty if something is damaged. */
    private Optional<StoredState> read(AgentPaths keys) throws IOException {
        try (Backup copy = Backup.beside(here)) {
            try {
                copy.take(keys, here.stateFolder());
                return Optional.of(StoredState.of(copy));
            } catch (StoreException | KeyFileException | ControlPlaneException | IOException e) {
                copy.requireRoom();
                return Optional.empty();
            }
        }
    }

    private void keepLedger() throws IOException {
        backup.takeLedger(here.stateFolder());
        result = StoredState.of(backup);
        if (!wireguardKey(result).equals(wireguardKey(saved))) {
            // Beside the newer ledger, the agent would take the retired key for a new one, and announce it.
            IdentityKeys.replaceWireguard(backup.paths().stateFolder(), PrivateKey32.random(Entropy.secure()));
        }
        preview.add(
                "keeps", "the ledger that is here, with all that was decided since the backup; --exact discards it");
        preview.addChanges("keeps", saved, result);
    }

    private static Optional<PublicKey32> wireguardKey(StoredState state) {
        return state.view().member(state.snapshot().self()).map(Member::wireguardKey);
    }

    private void keepDeniedNames() {
        try {
            SettingsRules.addDenied(
                    here.stateFolder().resolve(SettingsRules.FILE),
                    backup.paths().stateFolder().resolve(SettingsRules.FILE));
        } catch (MachineException | KeyFileException e) {
            preview.add("undoes", "the record of denied members that have changed their names, which cannot be read");
        }
    }

    private boolean isUnchanged(String file) {
        Path now = here.stateFolder().resolve(file);
        Path then = backup.paths().stateFolder().resolve(file);
        try {
            return Files.mismatch(now, then) < 0;
        } catch (IOException e) {
            return Files.notExists(now) && Files.notExists(then);
        }
    }
}
