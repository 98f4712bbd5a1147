package dev.weft.lab.process;

import dev.weft.controlplane.identity.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Makes files and folders that only their owner may read, whatever the user's umask. */
public final class PrivateFiles {
    private static final FileAttribute<Set<PosixFilePermission>> FOLDER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    public static final FileAttribute<Set<PosixFilePermission>> FILE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private PrivateFiles() {}

    /** Creates the folder and its parents; returns false if it already existed. */
    public static boolean makeFolder(Path folder) {
        try {
            Files.createDirectories(folder.resolve(".."), FOLDER);
            Files.createDirectory(folder, FOLDER);
            return true;
        } catch (java.nio.file.FileAlreadyExistsException e) {
            return false;
        } catch (IOException e) {
            throw new LabException("cannot make " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Creates an empty file unless it exists. */
    public static void makeFile(Path file) {
        try {
            Files.createFile(file, FILE);
        } catch (java.nio.file.FileAlreadyExistsException e) {
            // Nothing to do.
        } catch (IOException e) {
            throw new LabException("cannot make " + file + ": " + e.getMessage(), e);
        }
    }

    /** Writes the file atomically. */
    public static void write(Path file, byte[] content) {
        try {
            AtomicFile.writePrivate(file, content);
        } catch (IOException e) {
            throw new LabException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
