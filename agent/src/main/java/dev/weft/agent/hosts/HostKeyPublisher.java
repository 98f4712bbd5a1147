package dev.weft.agent.hosts;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes this machine's SSH host key, and withdraws it when its file is gone. */
public final class HostKeyPublisher {
    private static final int MAX_BYTES = 4_096;
    private static final Logger LOG = LoggerFactory.getLogger(HostKeyPublisher.class);

    private final @Nullable Path file;
    private final Supplier<Governance> governance;

    /**
     * What this process has stated, or is stating; empty for no key. It does not insist when the ledger says otherwise,
     * or two copies of one disk would overwrite each other's key without end.
     */
    private volatile @Nullable String stated;

    private volatile String problem = "";

    /** @param file the public key; null to publish none */
    public HostKeyPublisher(@Nullable Path file, Supplier<Governance> governance) {
        this.file = file;
        this.governance = governance;
    }

    /** Called every few seconds, so that it notices a new key. Does not wait for the control plane. */
    public void update(Snapshot snapshot) {
        if (snapshot.standing() != Snapshot.Standing.MEMBER) {
            return;
        }
        String key = read();
        String last = stated;
        if (key.equals(last != null ? last : HostKeys.of(snapshot.view()).getOrDefault(snapshot.self(), ""))) {
            return;
        }
        stated = key;
        try {
            governance
                    .get()
                    .state(HostKeys.TOPIC, HostKeys.TYPE, key.isEmpty() ? null : key)
                    .whenComplete((view, failure) -> {
                        if (failure != null) {
                            tryAgain(failure);
                        }
                    });
        } catch (ControlPlaneException e) {
            tryAgain(e);
        }
    }

    /** Why the key cannot be published; empty if it can, or there is none. */
    public String problem() {
        String reason = problem;
        return reason.isEmpty() ? "" : file + ": " + reason;
    }

    private void tryAgain(Throwable failure) {
        stated = null;
        LOG.debug("cannot publish the SSH host key yet: {}", failure.getMessage());
    }

    private String read() {
        if (file == null) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            String key = HostKeys.parse(new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1));
            problem = "";
            return key;
        } catch (NoSuchFileException e) {
            problem = "";
            return "";
        } catch (IOException | IllegalArgumentException e) {
            String reason = e instanceof IOException ? "cannot read it" : Objects.toString(e.getMessage());
            if (!reason.equals(problem)) {
                problem = reason;
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .addKeyValue("reason", reason)
                        .addKeyValue(
                                "wayOut", "weft config set sshHostKey FILE, for a readable Ed25519 .pub file; or off")
                        .log("ssh.key-unusable");
            }
            return "";
        }
    }
}
