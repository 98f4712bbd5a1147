package dev.weft.agent.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/** Checks that a configured program is executable and not world-writable. */
final class ProgramFile {
    private ProgramFile() {}

    /** The problem and its remedy; empty if there is none. */
    public static Optional<String> fault(Path program) {
        try {
            if (!Files.exists(program)) {
                return Optional.of("there is no file " + program);
            }
            if (!Files.isRegularFile(program)) {
                return Optional.of(program + " is not a file that can be run");
            }
            if (!Files.getPosixFilePermissions(program).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return Optional.of(program
                        + " is not executable for the user without privileges who runs it: chmod a+rx " + program);
            }
            Path folder = program.toAbsolutePath().getParent();
            for (Path place : folder == null ? new Path[] {program} : new Path[] {program, folder}) {
                if (Files.getPosixFilePermissions(place).contains(PosixFilePermission.OTHERS_WRITE)) {
                    return Optional.of("every user of this machine may write " + place
                            + ", and so control what is run: chmod o-w " + place);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot look at " + program + ": " + e.getMessage());
        }
    }
}
