package dev.weft.agent.instance;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The location of the agents' sockets. The service manager creates the folders and the link for its services; a
 * foreground agent creates only those that are missing.
 *
 * @param wellKnown a link to the default instance's socket, for programs unaware of instance names
 * @param ofDefault the default instance's socket
 */
public record SocketLocation(Path wellKnown, Path ofDefault) {

    /** Creates the folders and the link if permitted. A missing link only affects programs that specify no socket. */
    public void prepare(Path socket, Optional<FolderOwner> owner) {
        Path base = wellKnown.resolveSibling(".").normalize();
        Path folder = socket.toAbsolutePath().normalize().getParent();
        if (folder == null || !base.equals(folder.getParent())) {
            return;
        }
        try {
            if (makeFolder(base) && owner.isPresent()) {
                owner.get().grantGroupAccess(base);
            }
            if (makeFolder(folder) && owner.isPresent()) {
                owner.get().take(folder);
            }
            if (socket.equals(ofDefault) && !Files.isSymbolicLink(wellKnown)) {
                link(base);
            }
        } catch (IOException e) {
            // Binding the socket will report any real problem.
        }
    }

    private static boolean makeFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return false;
        }
        Files.createDirectory(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
        return true;
    }

    /** Creates the link, replacing the stale socket of an agent that ran before the state of version 0.1 was moved. */
    private void link(Path base) throws IOException {
        if (Files.exists(wellKnown, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(wellKnown)) {
            Files.delete(wellKnown);
        }
        try {
            // Relative, so that it also resolves from outside a container.
            Files.createSymbolicLink(wellKnown, base.relativize(ofDefault));
        } catch (FileAlreadyExistsException e) {
            // The file is not ours.
        }
    }
}
