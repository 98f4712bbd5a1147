package dev.weft.agent.reconcile;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.rules.OwnRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The access rules of this machine's settings, resolved against the members. Remembers in a file whom each denied name
 * has stood for, so that a member stays denied when it changes its name, also across a restart.
 */
public final class SettingsRules {
    /** In the state folder. After the first line, each holds a name and a member's id. */
    public static final String FILE = "denied-names";

    private static final String HEADER = "weft denied names 1";

    private final OwnRules rules;
    private final @Nullable LineFile file;
    private Map<String, Set<NodeId>> denied;
    private @Nullable View resolvedFor;
    private OwnRules.@Nullable Resolved resolved;
    private boolean hasChanged;

    /**
     * Reads the file, if there is one.
     *
     * @param file null to remember nothing across restarts
     * @throws MachineException if the file is damaged
     */
    public SettingsRules(OwnRules rules, @Nullable Path file) {
        this.rules = rules;
        this.file = file == null ? null : new LineFile(file, HEADER);
        this.denied = this.file == null ? Map.of() : read(this.file);
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** The rules as they apply to the members of this snapshot. */
    public synchronized OwnRules.Resolved resolve(Snapshot snapshot) {
        if (resolved == null || !snapshot.view().equals(resolvedFor)) {
            resolved = rules.resolve(snapshot.view(), snapshot.self(), denied);
            resolvedFor = snapshot.view();
            hasChanged |= !resolved.denied().equals(denied) || (file != null && !file.isSaved());
            denied = resolved.denied();
        }
        return resolved;
    }

    /** Writes whom the denied names have stood for, up to this snapshot. */
    synchronized void save(Snapshot snapshot) {
        resolve(snapshot);
        if (file != null && hasChanged) {
            hasChanged = false;
            write(denied, file);
        }
    }

    /** Adds what one file remembers to another. */
    public static void addDenied(Path from, Path to) {
        LineFile target = new LineFile(to, HEADER);
        Map<String, Set<NodeId>> denied = read(target);
        read(new LineFile(from, HEADER))
                .forEach((name, members) ->
                        denied.computeIfAbsent(name, same -> new TreeSet<>()).addAll(members));
        write(denied, target);
    }

    private static void write(Map<String, Set<NodeId>> denied, LineFile file) {
        List<String> lines = new ArrayList<>();
        denied.forEach((name, members) -> members.forEach(member -> lines.add(name + " " + member)));
        file.write(lines);
    }

    private static Map<String, Set<NodeId>> read(LineFile file) {
        Map<String, Set<NodeId>> denied = new TreeMap<>();
        file.read(
                "Restore it from a backup, or check that the names under 'deny' in the settings are still right and"
                        + " delete it",
                line -> {
                    int blank = line.indexOf(' ');
                    denied.computeIfAbsent(
                                    NodeName.check(line.substring(0, Math.max(0, blank))), name -> new TreeSet<>())
                            .add(NodeId.parse(line.substring(blank + 1)));
                });
        return denied;
    }
}
