package dev.weft.lab;

import dev.weft.lab.network.HeldNetworks;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes a lab in any state, without relying on its state file. A process belongs to the lab if its environment has
 * the lab's marker, or if it shares a network namespace with such a process. Namespaces, interfaces and mounts
 * disappear with their last process.
 */
public final class Removal {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final LabFolder folder;

    public Removal(LabFolder folder) {
        this.folder = folder;
    }

    /** Kills all of the lab's processes and deletes its folder. Does nothing if there is no lab. */
    public void run() {
        try (HeldNetworks networks = new HeldNetworks()) {
            Set<ProcessMark> killed = new HashSet<>();
            if (!Deadline.of(LIMIT).until(() -> killAll(networks, killed))) {
                throw new LabException("some processes of lab '%s' do not end: %s"
                        .formatted(
                                folder.name(),
                                killed.stream().filter(ProcessTable::runs).toList()));
            }
        }
        deleteFolder();
    }

    /** The lab's running processes. */
    List<ProcessMark> processes() {
        try (HeldNetworks networks = new HeldNetworks()) {
            return own(networks);
        }
    }

    /**
     * Remembers killed processes, because an exiting process no longer exposes its environment or network namespace.
     */
    private boolean killAll(HeldNetworks networks, Set<ProcessMark> killed) {
        List<ProcessMark> own = own(networks);
        own.forEach(process -> ProcessTable.end(process, true));
        killed.addAll(own);
        return own.isEmpty() && killed.stream().noneMatch(ProcessTable::runs);
    }

    private List<ProcessMark> own(HeldNetworks networks) {
        long self = ProcessHandle.current().pid();
        List<ProcessMark> all = ProcessTable.all().stream()
                .filter(process -> process.pid() != self)
                .toList();
        List<ProcessMark> marked = all.stream()
                .filter(process -> ProcessTable.hasEnvironment(process.pid(), folder.marker()))
                .toList();
        marked.forEach(process -> networks.hold(process.pid()));
        return all.stream()
                .filter(process -> marked.contains(process)
                        || ProcessTable.networkNamespace(process.pid())
                                .filter(networks::contains)
                                .isPresent())
                .toList();
    }

    private void deleteFolder() {
        try {
            Files.walkFileTree(folder.path(), new Deleter());
        } catch (NoSuchFileException e) {
            // The folder did not exist.
        } catch (IOException e) {
            throw new LabException("cannot delete %s: %s".formatted(folder.path(), e.getMessage()), e);
        }
        try {
            Files.deleteIfExists(folder.base());
        } catch (IOException e) {
            // The base folder still holds another lab.
        }
    }

    /** Never follows a link out of the folder. */
    private static final class Deleter extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException problem) throws IOException {
            if (problem != null) {
                throw problem;
            }
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
