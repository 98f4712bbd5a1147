package dev.weft.agent.decision;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two files in which versions 0.6 and 0.7 noted the devices of decisions. They go once the ledger says it all. */
public final class ConsoleFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleFiles.class);

    private final List<LineFile> files = new CopyOnWriteArrayList<>();
    private final List<Change<String>> names = new ArrayList<>();
    private final List<Change<NodeId>> ids = new ArrayList<>();

    /** The numbers of this machine's entries, both included. */
    private record Change<T>(long first, long last, T device) {}

    /** @param stateFile finds a file in the state folder, if there is such a folder */
    public ConsoleFiles(Function<String, Optional<Path>> stateFile) {
        try {
            stateFile
                    .apply("console-changes")
                    .ifPresent(path -> read(path, "weft console changes 1", NodeName::check, names));
            stateFile
                    .apply("console-devices")
                    .ifPresent(path -> read(path, "weft console devices 1", NodeId::parse, ids));
        } catch (MachineException | KeyFileException e) {
            // Both stay for whoever repairs them, because a wrong device in the ledger could not be corrected.
            files.clear();
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("console-changes.unreadable");
        }
    }

    private <T> void read(Path path, String header, Function<String, T> device, List<Change<T>> changes) {
        if (Files.exists(path)) {
            LineFile file = new LineFile(path, header);
            file.read("Remove it, which only forgets from which devices earlier changes came", line -> {
                String[] words = line.split(" ", -1);
                if (words.length != 3) {
                    throw new IllegalArgumentException("a line is no change");
                }
                changes.add(new Change<>(Long.parseLong(words[0]), Long.parseLong(words[1]), device.apply(words[2])));
            });
            files.add(file);
        }
    }

    boolean exist() {
        return !files.isEmpty();
    }

    /** What the ledger still lacks. After a crash or a restore, it may have everything already. */
    public List<TrustChange> missingIn(LedgerCopy ledger) {
        Set<Entry> noted = Set.copyOf(new Origins(ledger).from(any -> true));
        Map<Origins.Device, List<Entry>> missing = new LinkedHashMap<>();
        for (Entry entry : ledger.entries()) {
            if (entry.author().equals(ledger.self()) && Event.Origin.isDecision(entry) && !noted.contains(entry)) {
                at(names, entry)
                        .map(name ->
                                new Origins.Device(at(ids, entry).orElseGet(() -> idOf(name, ledger.view())), name))
                        .ifPresent(device -> missing.computeIfAbsent(device, same -> new ArrayList<>())
                                .add(entry));
            }
        }
        return missing.entrySet().stream()
                .<TrustChange>map(each -> new TrustChange.FromDevice(
                        each.getKey().id(), each.getKey().name(), each.getValue()))
                .toList();
    }

    private static <T> Optional<T> at(List<Change<T>> changes, Entry entry) {
        return changes.stream()
                .filter(change -> change.first() <= entry.sequence() && entry.sequence() <= change.last())
                .map(Change::device)
                .findFirst();
    }

    /** Version 0.6 kept only names. One that nobody has any more gets an id that nobody has either. */
    private static NodeId idOf(String name, View view) {
        return Guest.withMembers(view).stream()
                .filter(node -> node.name().equals(name))
                .max(Comparator.comparing(MemberNames::isCurrent))
                .map(Member::id)
                .orElseGet(() ->
                        NodeId.fromBytes(Hashes.sha256(("weft-device " + name).getBytes(StandardCharsets.UTF_8))));
    }

    void delete() {
        files.forEach(LineFile::delete);
        files.clear();
    }
}
