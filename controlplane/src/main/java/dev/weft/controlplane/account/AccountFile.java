package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SecretFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the accounts of the others across restarts, so that none tells a death twice or forgets since when a member is
 * alive. After its first line, the file has one for each member: id, incarnation, whether it is missed, and its
 * history.
 */
public final class AccountFile {
    public static final String NAME = "accounts";

    /** A full history takes 2 KiB. */
    static final int MAX_BYTES = 16 << 20;

    private static final String HEADER = "weft accounts 1";
    private static final String END = "end\n";
    private static final String NOBODY = "-";
    private static final Logger LOG = LoggerFactory.getLogger(AccountFile.class);

    private final Path file;
    private String written = HEADER + "\n" + END;
    private boolean isRefused;
    private boolean hasFailed;

    public AccountFile(Path stateFolder) {
        this.file = stateFolder.resolve(NAME);
    }

    /**
     * A file that cannot be read is neither used nor overwritten. The mesh does not depend on it, so the agent runs.
     */
    public synchronized Map<NodeId, Account> read() {
        try {
            if (Files.exists(file)) {
                written = new String(SecretFiles.read(file, MAX_BYTES), StandardCharsets.UTF_8);
            }
            if (!written.startsWith(HEADER + "\n") || !written.endsWith("\n" + END)) {
                throw new IllegalArgumentException("it is damaged, or of a later version");
            }
            Map<NodeId, Account> accounts = new HashMap<>();
            written.substring(0, written.length() - END.length())
                    .lines()
                    .skip(1)
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> accounts.put(NodeId.parse(words[0]), account(words)));
            return accounts;
        } catch (KeyFileException | IllegalArgumentException | IndexOutOfBoundsException e) {
            isRefused = true;
            warn(file + " cannot be read: " + e.getMessage(), "delete it, and run 'weft restart'");
            return Map.of();
        }
    }

    private static Account account(String[] words) {
        List<Observation> history = Stream.of(words)
                .skip(3)
                .map(word -> word.split(",", -1))
                .map(parts -> new Observation(
                        MemberStatus.valueOf(parts[0]),
                        Instant.ofEpochMilli(Long.parseLong(parts[1])),
                        Observation.Reason.valueOf(parts[2]),
                        parts[3].equals(NOBODY) ? null : NodeId.parse(parts[3])))
                .toList();
        return new Account(
                Long.parseLong(words[1]),
                history.get(history.size() - 1),
                history,
                Boolean.parseBoolean(words[2]),
                false);
    }

    /** Writes nothing if nothing has changed. */
    public synchronized void write(Snapshot snapshot) {
        StringBuilder text = new StringBuilder(HEADER + "\n");
        new TreeMap<>(snapshot.accounts()).forEach((id, account) -> {
            if (!id.equals(snapshot.self()) && !account.history().isEmpty()) {
                text.append(id + " " + account.incarnation() + " " + account.isMissed());
                account.history()
                        .forEach(state -> text.append(
                                " " + state.status() + "," + state.since().toEpochMilli() + "," + state.reason() + ","
                                        + Objects.toString(state.witness(), NOBODY)));
                text.append('\n');
            }
        });
        text.append(END);
        if (isRefused || written.contentEquals(text)) {
            return;
        }
        try {
            SecretFiles.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
            written = text.toString();
            hasFailed = false;
        } catch (KeyFileException e) {
            if (!hasFailed) {
                warn(String.valueOf(e.getMessage()), "it is tried again when a member's state changes");
            }
            hasFailed = true;
        }
    }

    private static void warn(String reason, String wayOut) {
        LOG.atWarn().addKeyValue("reason", reason).addKeyValue("wayOut", wayOut).log("accounts.unsaved");
    }
}
