package dev.weft.chat.cli.command;

import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Stores the daemon's address and access token in its state folder, readable only by the owner. */
public final class DaemonFile {
    static final String FILE = "daemon.json";
    private static final String FORMER_FILE = ".daemon.json.former";
    private static final String TOKEN_FILE = "token";
    private static final int MAX_BYTES = 4_096;
    private static final int TOKEN_BYTES = 24;
    private static final int MIN_TOKEN_LENGTH = 16;
    private static final int RUN_BYTES = 6;

    private final Path folder;

    public DaemonFile(Path folder) {
        this.folder = folder;
    }

    /** The token stays the same, so that an open page finds the daemon again after a restart. */
    public String token() {
        Path file = folder.resolve(TOKEN_FILE);
        if (Files.exists(file)) {
            String token = SecretFiles.text(file, MAX_BYTES).strip();
            if (!token.matches("[!-~]{" + MIN_TOKEN_LENGTH + ",}")) {
                throw new CliException(file + " is damaged: not one line with a token of at least " + MIN_TOKEN_LENGTH
                        + " characters. Delete it: the daemon then makes a new one.");
            }
            return token;
        }
        String token = random(TOKEN_BYTES);
        SecretFiles.writeLine(file, token);
        return token;
    }

    /** An id for one run of the daemon, to tell its events from those of other runs. */
    public static String newRun() {
        return random(RUN_BYTES);
    }

    private static String random(int count) {
        byte[] bytes = new byte[count];
        Entropy.secure().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public void write(URI url, String token) {
        byte[] content = Json.bytes(Json.object()
                .put("url", url.toString())
                .put("token", token)
                .put("pid", ProcessHandle.current().pid()));
        try {
            SecretFiles.write(folder.resolve(FILE), content);
        } catch (KeyFileException noRoom) {
            try {
                overwriteFormer(content);
            } catch (IOException e) {
                noRoom.addSuppressed(e);
                throw noRoom;
            }
        }
    }

    /** Needs no new block of the disk. Readers never see a part of the content, since the file has another name. */
    private void overwriteFormer(byte[] content) throws IOException {
        retire();
        Path former = folder.resolve(FORMER_FILE);
        try (FileChannel channel = FileChannel.open(former, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(channel).write(content);
            channel.truncate(content.length);
        }
        AtomicFile.rename(former, folder.resolve(FILE));
    }

    /** Says that no daemon runs. The file stays under another name, for a start on a full disk. */
    public void delete() {
        try {
            try {
                retire();
            } catch (IOException noRoomForTheName) {
                Files.deleteIfExists(folder.resolve(FILE));
            }
        } catch (IOException e) {
            throw new CliException("cannot remove " + folder.resolve(FILE) + ": " + e, e);
        }
    }

    private void retire() throws IOException {
        if (Files.exists(folder.resolve(FILE))) {
            AtomicFile.rename(folder.resolve(FILE), folder.resolve(FORMER_FILE));
        }
    }

    /** The daemon's process, if it has left this file. */
    public Optional<ProcessHandle> process() {
        try {
            return ProcessHandle.of(Json.tree(SecretFiles.read(folder.resolve(FILE), MAX_BYTES))
                    .path("pid")
                    .asLong());
        } catch (IOException | KeyFileException e) {
            return Optional.empty();
        }
    }

    public DaemonAddress read() {
        return read(Remedy.PERSON);
    }

    /** @param start what starts a daemon on this folder */
    public DaemonAddress read(Remedy start) {
        Path file = folder.resolve(FILE);
        if (Files.exists(folder) && !Files.isReadable(folder)) {
            throw new CliException(
                    "no permission to read " + folder + ": it is another user's chat; run this as that user");
        } else if (!Files.exists(file)) {
            throw new CliException(
                    "no weft-chat daemon runs on " + folder
                            + ": start it with 'weft-chat run', or name its folder with --state",
                    start);
        }
        try {
            JsonNode json = Json.tree(SecretFiles.read(file, MAX_BYTES));
            if (!json.path("url").isString() || !json.path("token").isString()) {
                throw new IllegalArgumentException("the address or the token is missing");
            }
            return new DaemonAddress(
                    URI.create(json.path("url").asString()), json.path("token").asString());
        } catch (KeyFileException e) {
            throw new CliException(String.valueOf(e.getMessage()), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(file + " is damaged; restart the daemon: weft-chat run", e);
        }
    }
}
