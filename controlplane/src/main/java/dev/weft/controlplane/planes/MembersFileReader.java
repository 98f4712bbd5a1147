package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.encoding.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** The only class in this package that accesses files. */
final class MembersFileReader {
    /** File attributes used to detect a change of content. */
    record Stamp(long size, long changedMillis, String key) {
        static final Stamp NONE = new Stamp(-1, 0, "");
    }

    private MembersFileReader() {}

    static Stamp stamp(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(
                    attributes.size(), attributes.lastModifiedTime().toMillis(), String.valueOf(attributes.fileKey()));
        } catch (IOException e) {
            return Stamp.NONE;
        }
    }

    static String read(Path file, long maxBytes) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes((int) maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new ControlPlaneException(
                        file + " is larger than " + maxBytes + " bytes: it is not a members file");
            }
            return SavedText.decode(bytes);
        } catch (NoSuchFileException e) {
            throw new ControlPlaneException(
                    "there is no members file " + file
                            + ": write one with 'weft export' on a member, and copy it there",
                    e);
        } catch (AccessDeniedException e) {
            throw new ControlPlaneException(
                    "the agent may not read " + file + ": its owner can allow it with chmod a+r", e);
        } catch (IOException e) {
            throw new ControlPlaneException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
