package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The coordinator's folder: {@code tls.key}, {@code reader.token}, {@code network}, {@code ledger.db} and
 * {@code registrations.db}. Only one coordinator can use it at a time.
 */
final class CoordinatorFolder implements AutoCloseable {
    private static final int TOKEN_BYTES = 24;
    private static final Pattern TOKEN = Pattern.compile("[!-~]{16,}");
    private static final int MAX_TEXT_BYTES = 256;

    private final Path folder;
    private final FileChannel lock;

    private CoordinatorFolder(Path folder, FileChannel lock) {
        this.folder = folder;
        this.lock = lock;
    }

    static CoordinatorFolder lock(Path folder) {
        SecretFiles.makeFolder(folder);
        try {
            FileChannel channel = SecretFiles.lock(folder)
                    .orElseThrow(() -> new StoreException(
                            "another coordinator is using " + folder + ": stop it, or name another folder"));
            return new CoordinatorFolder(folder, channel);
        } catch (IOException e) {
            throw new StoreException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the folder's network, which is set on first use.
     *
     * @throws StoreException if no network is given on first use, or a different one is given later
     */
    static NetworkId network(Path folder, Optional<NetworkId> configured) {
        Path file = folder.resolve("network");
        if (Files.notExists(file)) {
            NetworkId network = configured.orElseThrow(() -> new StoreException("nothing in " + folder
                    + " says which network this coordinator is for: name it once with --network ID"
                    + " ('weft status --json' on a member shows it)"));
            SecretFiles.makeFolder(folder);
            SecretFiles.writeLine(file, network);
            return network;
        }
        NetworkId known = read(file);
        if (configured.isPresent() && !configured.get().equals(known)) {
            throw new StoreException(folder + " belongs to network " + known + ", not to " + configured.get()
                    + ": name another folder with --state-dir");
        }
        return known;
    }

    private static NetworkId read(Path file) {
        try {
            return NetworkId.parse(SecretFiles.text(file, MAX_TEXT_BYTES).strip());
        } catch (IllegalArgumentException e) {
            throw new StoreException(
                    file + " is damaged: " + e.getMessage()
                            + ". Restore it from a backup, or delete it and name the network again with --network ID.",
                    e);
        }
    }

    static TlsIdentity tls(Path folder) {
        Path file = folder.resolve("tls.key");
        return Files.exists(file) ? TlsIdentity.load(file) : TlsIdentity.create(file);
    }

    /** Returns the token that lets users read the member list. */
    String readerToken(RandomGenerator random) {
        Path file = folder.resolve("reader.token");
        if (Files.notExists(file)) {
            byte[] token = new byte[TOKEN_BYTES];
            random.nextBytes(token);
            SecretFiles.writeLine(file, HexFormat.of().formatHex(token));
        }
        String line = SecretFiles.text(file, MAX_TEXT_BYTES);
        String token = line.strip();
        // An empty token would match every request that has none, and the start of one is easier to guess.
        if (!TOKEN.matcher(token).matches() || (!line.endsWith("\n") && token.length() < 2 * TOKEN_BYTES)) {
            throw new StoreException(file + " is damaged: not one line with a token of at least 16 characters. Delete"
                    + " it: the coordinator then makes a new token, which its readers need.");
        }
        return token;
    }

    Path ledgerFile() {
        return folder.resolve("ledger.db");
    }

    Path registrationFile() {
        return folder.resolve("registrations.db");
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new StoreException("cannot close " + folder + ": " + e.getMessage(), e);
        }
    }
}
