package dev.weft.agent.instance;

import dev.weft.agent.os.Host;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Optional;

/**
 * The user that agents run as under systemd. Files that root creates in a network's folders must belong to this user,
 * or the service cannot read them. Ownership is left unchanged if the user does not exist or this process is not root.
 *
 * @param user owns the files
 * @param group may enter the socket folders
 */
public record FolderOwner(UserPrincipal user, GroupPrincipal group) {
    private static final String NAME = "weft";
    private static final Path SELF = Path.of("/proc/self");

    /** Empty if this process is not root, or the user or group does not exist. */
    public static Optional<FolderOwner> find() {
        if (!isRoot()) {
            return Optional.empty();
        }
        UserPrincipalLookupService users = SELF.getFileSystem().getUserPrincipalLookupService();
        try {
            return Optional.of(
                    new FolderOwner(users.lookupPrincipalByName(NAME), users.lookupPrincipalByGroupName(NAME)));
        } catch (UserPrincipalNotFoundException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new InstanceException("cannot look up user " + NAME + ": " + e.getMessage(), e);
        }
    }

    /** Whether this process runs as root. */
    public static boolean isRoot() {
        return Host.current().isRoot();
    }

    /** Recursively changes the folder's owner to this user, without following links. */
    public void take(Path folder) {
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) throws IOException {
                    return give(path);
                }

                @Override
                public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
                    return give(path);
                }

                @Override
                public FileVisitResult visitFileFailed(Path path, IOException e) throws IOException {
                    if (e instanceof NoSuchFileException) { // SQLite may delete its files at any time
                        return FileVisitResult.CONTINUE;
                    }
                    throw e;
                }
            });
        } catch (IOException e) {
            throw new InstanceException("cannot give " + folder + " to user " + NAME + ": " + e, e);
        }
    }

    private FileVisitResult give(Path path) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            PosixFileAttributes present = view.readAttributes();
            // A read-only disk refuses even what changes nothing.
            if (!present.owner().equals(user) || !present.group().equals(group)) {
                view.setOwner(user);
                view.setGroup(group);
            }
        } catch (NoSuchFileException e) {
            // Deleted in the meantime.
        }
        return FileVisitResult.CONTINUE;
    }

    /** Whether the file exists and belongs to another user. */
    public boolean isOwnedByAnother(Path file) {
        try {
            return !Files.getOwner(file).equals(user);
        } catch (IOException e) {
            return false;
        }
    }

    /** Lets the group enter the folder, which holds the per-network folders. Root remains its owner. */
    void grantGroupAccess(Path folder) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        view.setGroup(group);
        view.setPermissions(PosixFilePermissions.fromString("rwxr-x---"));
    }
}
