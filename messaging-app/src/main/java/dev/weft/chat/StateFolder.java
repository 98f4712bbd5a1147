package dev.weft.chat;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.files.FileFolder;
import dev.weft.controlplane.feed.SqliteLibrary;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The files of one chat node: its keys, its store and its network id. Only one daemon may use them at a time. */
final class StateFolder implements AutoCloseable {
    private static final String SIGNING_FILE = "identity.key";
    private static final String SEALING_FILE = "seal.key";
    private static final String NETWORK_FILE = "network";
    private static final int MAX_FILE_BYTES = 256;

    private final Path folder;
    private final FileChannel channel;
    private Optional<NetworkId> network = Optional.empty();

    private StateFolder(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /** Locks the folder for this process, creating it if necessary. */
    static StateFolder lock(Path folder) {
        SecretFiles.makeFolder(folder);
        try {
            FileChannel channel = SecretFiles.lock(folder)
                    .orElseThrow(() -> new ChatException("a weft-chat daemon runs on " + folder
                            + " already. Use it (weft-chat), stop it, or name another folder with --state."));
            SqliteLibrary.unpackBelow(folder);
            return new StateFolder(folder, channel);
        } catch (IOException e) {
            throw new ChatException("cannot use the state folder " + folder + ": " + e, e);
        }
    }

    Path store() {
        return folder.resolve("chat.db");
    }

    FileFolder files(long leftFree) {
        return new FileFolder(folder.resolve("files"), leftFree);
    }

    /** Loads the keys, generating them if there are none. Fails if a store exists without its keys. */
    ChatIdentity identity(Crypto crypto, RandomGenerator random) {
        Path signing = folder.resolve(SIGNING_FILE);
        Path sealing = folder.resolve(SEALING_FILE);
        if (Files.notExists(signing)) {
            if (Files.exists(store())) {
                throw new ChatException(signing + " is missing, and the store beside it belongs to that key. Restore it"
                        + " from a backup, or move " + folder + " away to start as somebody new.");
            }
            // The identity comes last, so that an interrupted start leaves none behind.
            IdentityKeys.write(sealing, PrivateKey32.random(random));
            IdentityKeys.write(signing, PrivateKey32.random(random));
        }
        return ChatIdentity.of(crypto, read(signing), read(sealing));
    }

    private static PrivateKey32 read(Path file) {
        try {
            return PrivateKey32.fromBytes(Base64.getDecoder()
                    .decode(SecretFiles.text(file, MAX_FILE_BYTES).strip()));
        } catch (IllegalArgumentException e) {
            throw new ChatException(
                    file + " is damaged: not one line with 32 bytes in base64. Restore it from a backup.", e);
        }
    }

    /** The network that the store belongs to; empty until the agent first reports it. */
    Optional<NetworkId> network() {
        Path file = folder.resolve(NETWORK_FILE);
        if (network.isPresent() || Files.notExists(file)) {
            return network;
        }
        try {
            network = Optional.of(
                    NetworkId.parse(SecretFiles.text(file, MAX_FILE_BYTES).strip()));
            return network;
        } catch (IllegalArgumentException e) {
            throw new ChatException(file + " is damaged: not the id of a network. Restore it from a backup.", e);
        }
    }

    void network(NetworkId reported) {
        SecretFiles.writeLine(folder.resolve(NETWORK_FILE), reported);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new ChatException("cannot unlock " + folder + ": " + e.getMessage(), e);
        }
    }
}
