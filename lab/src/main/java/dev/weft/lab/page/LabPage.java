package dev.weft.lab.page;

import dev.weft.controlplane.identity.Entropy;
import dev.weft.lab.Lab;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.PrivateFiles;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The location of a lab's page. The page runs in its own process, which ends with the lab.
 *
 * @param url a secret, since it includes the access token
 * @param server the process
 */
public record LabPage(String url, ProcessMark server) {
    /** The option with which a lab starts its page server. */
    public static final String SERVE = "--serve";

    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    private static final int TOKEN_BYTES = 24;

    /** Starts the page unless it is already running. */
    public static LabPage of(Lab lab) {
        LabFolder folder = lab.folder();
        return running(folder).orElseGet(() -> start(folder));
    }

    private static LabPage start(LabFolder folder) {
        Path log = folder.path().resolve("page.log");
        ProcessMark process = LabTool.background(
                List.of("setsid", Launcher.find().program().toString(), "lab", "page", SERVE, "--name", folder.name()),
                Map.of(LabFolder.MARKER_VARIABLE, folder.path().toString()),
                log);
        Deadline.of(START_LIMIT).until(() -> running(folder).isPresent() || !ProcessTable.runs(process));
        return running(folder)
                .orElseThrow(() -> new LabException("the lab's page does not start:\n" + LogTail.of(log)));
    }

    /** Serves the page from this process, and records its URL for other commands. */
    public static PageServer serve(Lab lab) {
        byte[] token = new byte[TOKEN_BYTES];
        Entropy.secure().nextBytes(token);
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(token);
        PageServer server = PageServer.start(lab, text);
        ProcessMark self = ProcessTable.mark(ProcessHandle.current().pid()).orElseThrow();
        PrivateFiles.write(file(lab.folder()), Json.bytes(new LabPage(server.url() + "/#" + text, self)));
        return server;
    }

    private static Optional<LabPage> running(LabFolder folder) {
        return Optional.ofNullable(read(file(folder))).filter(page -> ProcessTable.runs(page.server()));
    }

    private static @Nullable LabPage read(Path file) {
        try {
            return Files.exists(file) ? Json.read(Files.readAllBytes(file), LabPage.class) : null;
        } catch (IOException e) {
            throw new LabException("cannot read %s: %s; delete it".formatted(file, e.getMessage()), e);
        }
    }

    private static Path file(LabFolder folder) {
        return folder.path().resolve("page.json");
    }
}
