package dev.weft.agent.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/** A change to the machine's own configuration, which is shown to the user before it is made. */
public sealed interface Change {
    /** The change as it would be typed. */
    String show();

    /** @throws MachineException if it fails */
    void make(CommandRunner runner);

    /** Runs a program. */
    record Run(List<String> command) implements Change {
        /** @param words separated by single blanks */
        public static Run of(String words) {
            return new Run(List.of(words.split(" ", -1)));
        }

        @Override
        public String show() {
            return command.stream()
                    .map(word -> word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                    .collect(Collectors.joining(" "));
        }

        @Override
        public void make(CommandRunner runner) {
            runner.run(command);
        }
    }

    /** Adds to a file those lines that it lacks. */
    record Append(Path file, List<String> lines) implements Change {
        @Override
        public String show() {
            return lines.stream().collect(Collectors.joining("\n  ", "add to " + file + ":\n  ", ""));
        }

        @Override
        public void make(CommandRunner runner) {
            try {
                if (Files.notExists(file)) {
                    Files.createDirectories(file.getParent());
                    Files.createFile(file);
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
                }
                String present = Files.readString(file);
                String missing = lines.stream()
                        .filter(line -> present.lines().noneMatch(line::equals))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
                Files.writeString(
                        file,
                        (present.isEmpty() || present.endsWith("\n") ? "" : "\n") + missing,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new MachineException("cannot write " + file + ": " + e.getMessage(), e);
            }
        }
    }
}
