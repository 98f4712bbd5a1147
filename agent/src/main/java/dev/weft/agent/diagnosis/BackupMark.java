package dev.weft.agent.diagnosis;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.routing.Offer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the decisions in a machine's latest backup. Their content counts, so neither a restart nor a wrong clock
 * outdates it.
 */
public record BackupMark(String digest) {
    /** In the state folder. */
    public static final String FILE = "last-backup";

    private static final String HEADER = "weft last backup 1";

    /** The mark of a backup with this view. */
    public static BackupMark of(View view) {
        Stream<String> facts = view.facts().shelves().entrySet().stream()
                .filter(shelf ->
                        shelf.getKey().byOwners() || shelf.getKey().topic().equals(Offer.OFFERED.name()))
                .flatMap(shelf -> shelf.getValue().stream()
                        .map(fact -> shelf.getKey().topic() + " " + fact.key() + " " + new TreeMap<>(fact.value())));
        String rules = view.rules().stream().map(SignedRules::text).collect(Collectors.joining("\n"));
        String all = Stream.concat(
                        facts,
                        Risks.lasting(view).stream().map(member -> member.id().toString()))
                .sorted()
                .collect(Collectors.joining("\n", "", rules));
        return new BackupMark(HexFormat.of().formatHex(Hashes.sha256(all.getBytes(StandardCharsets.UTF_8))));
    }

    /** A damaged file counts as none, so that a new backup is advised, which replaces it. */
    public static Optional<BackupMark> read(Path file) {
        List<String> lines = new ArrayList<>();
        try {
            new LineFile(file, HEADER).read("Make a new backup", lines::add);
        } catch (MachineException | KeyFileException e) {
            return Optional.empty();
        }
        return lines.stream().findFirst().map(BackupMark::new);
    }

    /** Does nothing on a disk that takes nothing. */
    public void write(Path stateFolder) {
        new LineFile(stateFolder.resolve(FILE), HEADER).write(List.of(digest));
    }
}
