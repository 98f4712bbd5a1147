package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.command.SudoUser;
import dev.weft.agent.cli.text.PathConverter;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.routing.GuestConfiguration;
import dev.weft.agent.routing.QrCode;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Gives a guest a configuration. Its private key is made here and shown once; no agent ever sees it. */
abstract class ConfigurationCommand extends DecidingCommand {
    @Option(
            names = "--output",
            paramLabel = "FILE",
            converter = PathConverter.class,
            description = "Write the configuration to this new file instead; '-' prints it.")
    private @Nullable Path file;

    @Option(
            names = "--public-key",
            paramLabel = "KEY",
            description = "Use the key that the device has made, and print the rest of its configuration.")
    private @Nullable String publicKey;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST[:PORT]",
            description = "Where it reaches the gateway, if that is behind a port forward; '' forgets an earlier one.")
    @Nullable
    String endpoint;

    @Option(
            names = "--wait",
            negatable = true,
            description = "Wait until the device has connected (default: only at a terminal).")
    private @Nullable Boolean waits;

    private @Nullable PrivateKey32 privateKey;

    /** The first sentence of the result. */
    abstract String headline(GuestJson guest);

    /** What else to say at the end. */
    void conclude(Proposal<?> signed, GuestJson guest) {}

    private PrivateKey32 key() {
        if (privateKey == null) {
            privateKey = PrivateKey32.random(Entropy.secure());
        }
        return privateKey;
    }

    final String publicKey() {
        return publicKey != null
                ? publicKey
                : new BouncyCastleCrypto().agreementPublicKey(key()).toString();
    }

    /** For the heading of the preview. */
    final String remark() {
        return dryRun && publicKey == null ? " The key below is only an example." : "";
    }

    final void configure(Proposal<GuestsJson.Added> proposal) {
        Path target = file == null || file.toString().equals("-") ? null : file;
        if (dryRun) {
            if (target != null) {
                requireNew(target);
            }
            proposal.then(never -> {});
            return;
        } else if (target != null) {
            // Before anything is signed: a guest whose key is lost is of no use.
            create(target);
        }
        GuestsJson.Added added;
        try {
            added = proposal.sign().orElseThrow();
            proposal.undoing().forEach(err()::println);
        } catch (RuntimeException e) {
            if (target != null) {
                discard(target);
            }
            throw e;
        }
        String configuration =
                publicKey == null ? GuestConfiguration.withKey(added.configuration(), key()) : added.configuration();
        boolean isNew = !configuration.isEmpty();
        if (target != null && isNew) {
            write(target, configuration, added.guest());
        } else if (target != null) {
            discard(target);
        }
        if (json) {
            proposal.printJson(new GuestsJson.Added(
                    added.guest(),
                    target == null ? configuration : added.configuration(),
                    added.notes(),
                    added.warnings()));
        } else {
            show(added, target == null ? configuration : "", isNew);
            conclude(proposal, added.guest());
        }
        if (isNew
                && Objects.requireNonNullElse(waits, !json && weft().isInteractive())
                && !new FirstHandshake(this, added).await()
                && waits != null) {
            endWith(ExitCode.FAILED);
        }
    }

    /** @param configuration empty if it went into a file */
    private void show(GuestsJson.Added added, String configuration, boolean isNew) {
        boolean isCode = isNew && file == null && publicKey == null;
        out().print(isCode ? QrCode.forTerminal(configuration) : configuration);
        out().flush();
        err().println(headline(added.guest()) + " "
                + (!isNew
                        ? "Its configuration stays as it is, so there is no new code."
                        : isCode
                                ? "Scan the code with the WireGuard app."
                                : "Import the configuration into the WireGuard app."));
        added.notes().forEach(note -> err().println("Note: " + note));
        added.warnings().forEach(warning -> err().println("Warning: " + warning));
    }

    private static void requireNew(Path file) {
        Path folder = file.toAbsolutePath().resolveSibling("");
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(file);
        } else if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw cannotCreate(file);
        }
    }

    private static CliException exists(Path file) {
        return new CliException(file + " exists already: name a new file");
    }

    private static CliException cannotCreate(Path file) {
        return new CliException("cannot create " + file + ": its folder is missing, or this user may not write there");
    }

    private static void create(Path file) {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            throw exists(file);
        } catch (IOException e) {
            throw cannotCreate(file);
        }
    }

    private void discard(Path empty) {
        if (!empty.toFile().delete()) {
            err().println("The empty file " + empty + " is left.");
        }
    }

    private void write(Path target, String configuration, GuestJson guest) {
        try {
            Files.writeString(target, configuration, LinkOption.NOFOLLOW_LINKS);
            SudoUser.give(target, weft().environment());
        } catch (IOException e) {
            throw new CliException("cannot write " + target + " (" + e.getMessage() + "); make another configuration: "
                    + command() + " guest renew " + guest.name());
        }
    }
}
