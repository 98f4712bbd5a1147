package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.rules.OwnRules;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access rules of this machine's settings, resolved against the members. Remembers in a file whom each denied name
 * has stood for, so that a member stays denied when it changes its name, also across a restart.
 */
public final class SettingsRules {
    /** In the state folder. After the first line, each holds a name and a member's id. */
    public static final String FILE = "denied-names";

    private static final String HEADER = "weft denied names 1";
    private static final String END = "end";
    /** Room for 20,000 members with the longest names. */
    private static final int MAX_FILE_BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final OwnRules rules;
    private final @Nullable Path file;
    private Map<String, Set<NodeId>> denied;
    private boolean isSaved = true;
    private @Nullable View resolvedFor;
    private OwnRules.@Nullable Resolved resolved;

    /**
     * Reads the file, if there is one.
     *
     * @param file null to remember nothing across restarts
     * @throws MachineException if the file is damaged
     */
    public SettingsRules(OwnRules rules, @Nullable Path file) {
        this.rules = rules;
        this.file = file;
        this.denied = file == null || Files.notExists(file) ? Map.of() : read(file);
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** The rules as they apply to the members of this snapshot. */
    public synchronized OwnRules.Resolved resolve(Snapshot snapshot) {
        if (resolved == null || !snapshot.view().equals(resolvedFor)) {
            resolved = rules.resolve(snapshot.view(), snapshot.self(), denied);
            resolvedFor = snapshot.view();
            if (!resolved.denied().equals(denied) || !isSaved) {
                denied = resolved.denied();
                save();
            }
        }
        return resolved;
    }

    private void save() {
        if (file == null) {
            return;
        }
        StringBuilder text = new StringBuilder(HEADER + "\n");
        denied.forEach((name, members) -> members.forEach(member -> text.append(name + " " + member + "\n")));
        try {
            SecretFiles.write(file, text.append(END + "\n").toString().getBytes(StandardCharsets.UTF_8));
            isSaved = true;
        } catch (KeyFileException e) {
            // The rules still hold in this run, and the next change of the members tries again.
            isSaved = false;
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("denied-names.unsaved");
        }
    }

    private static Map<String, Set<NodeId>> read(Path file) {
        List<String> lines = new String(SecretFiles.read(file, MAX_FILE_BYTES), StandardCharsets.UTF_8)
                .lines()
                .toList();
        Map<String, Set<NodeId>> denied = new TreeMap<>();
        try {
            if (lines.size() < 2
                    || !lines.get(0).equals(HEADER)
                    || !lines.get(lines.size() - 1).equals(END)) {
                throw new IllegalArgumentException("its first or last line is missing");
            }
            for (String line : lines.subList(1, lines.size() - 1)) {
                int blank = line.indexOf(' ');
                denied.computeIfAbsent(NodeName.check(line.substring(0, Math.max(0, blank))), name -> new TreeSet<>())
                        .add(NodeId.parse(line.substring(blank + 1)));
            }
        } catch (IllegalArgumentException e) {
            throw new MachineException(
                    file + " is damaged (" + e.getMessage() + "). Restore it from a backup, or check that the names"
                            + " under 'deny' in the settings are still right and delete it.",
                    e);
        }
        return denied;
    }
}
