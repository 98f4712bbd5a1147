package dev.weft.agent.rendezvous;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.RendezvousTicket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What a machine keeps of a token until it has met the inviter. It lets nobody join. */
public record StoredTicket(NodeId inviter, long expiresAtMillis, RendezvousTicket ticket) {
    private static final String FILE = "rendezvous-ticket";
    private static final int MAX_FILE_BYTES = 1024;

    /** Stores the token's ticket in place of an earlier one, or only deletes that if the token has none. */
    public static void keep(Path stateFolder, InviteToken token) {
        RendezvousTicket ticket = token.ticket();
        if (ticket == null) {
            delete(stateFolder);
        } else {
            StoredTicket stored =
                    new StoredTicket(token.invite().inviterId(), token.invite().expiresAtMillis(), ticket);
            SecretFiles.write(stateFolder.resolve(FILE), stored.encode());
        }
    }

    /** @throws KeyFileException if the file is damaged or cannot be read */
    static Optional<StoredTicket> read(Path stateFolder) {
        Path file = stateFolder.resolve(FILE);
        try {
            return Files.exists(file)
                    ? Optional.of(CborReader.read(
                            SecretFiles.read(file, MAX_FILE_BYTES), StoredTicket::decode, StoredTicket::encode))
                    : Optional.empty();
        } catch (MalformedException e) {
            throw new KeyFileException(file + " is damaged: run 'weft join' again, or delete it", e);
        }
    }

    static void delete(Path stateFolder) {
        try {
            Files.deleteIfExists(stateFolder.resolve(FILE));
        } catch (IOException e) {
            throw new KeyFileException("cannot delete " + stateFolder.resolve(FILE) + ": " + e.getMessage(), e);
        }
    }

    private byte[] encode() {
        return CborWriter.write(writer -> {
            ticket.encode(writer.array(3).bytes(inviter.toBytes()).number(expiresAtMillis));
            writer.end();
        });
    }

    private static StoredTicket decode(CborReader reader) throws MalformedException {
        reader.array(3);
        StoredTicket stored = new StoredTicket(
                NodeId.fromBytes(reader.bytes(NodeId.BYTES)),
                reader.number(0, Long.MAX_VALUE),
                RendezvousTicket.decode(reader));
        reader.end();
        return stored;
    }
}
