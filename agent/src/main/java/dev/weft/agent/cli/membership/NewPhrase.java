package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.SudoUser;
import dev.weft.agent.cli.text.PathConverter;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A new recovery phrase on its way to the user: to the terminal if there is one, and else to a file, never to a log.
 */
final class NewPhrase {
    private final RecoveryPhrase phrase = RecoveryPhrase.random(Entropy.secure());

    @Option(
            names = "--recovery-file",
            paramLabel = "FILE",
            converter = PathConverter.class,
            description = "Write the new recovery phrase to this file, which must not exist (default: show it on the"
                    + " terminal, or without one leave it in the state folder).")
    private @Nullable Path file;

    private @Nullable Path written;

    /**
     * Puts the phrase to use. The file is written first, so that no network depends on a phrase that nobody has.
     *
     * @param mayShow whether standard output is for people
     */
    <T> T use(AgentPaths paths, Map<String, String> environment, boolean mayShow, Function<RecoveryPhrase, T> user) {
        Path target = file;
        if (target == null && !(mayShow && Terminal.is(Terminal.OUTPUT))) {
            target = paths.recoveryPhraseFile();
            SecretFiles.makeFolder(paths.stateFolder());
        }
        if (target == null) {
            return user.apply(phrase);
        }
        write(target);
        if (file != null) {
            SudoUser.give(target, environment);
        }
        try {
            T result = user.apply(phrase);
            written = target;
            return result;
        } catch (RefusedException | ControlPlaneException | AgentNotRunningException e) {
            // After any other failure the key may be in use.
            delete(target);
            throw e;
        }
    }

    private void write(Path target) {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(target + " exists, and may hold another recovery phrase: move it away first");
        }
        SecretFiles.writeLine(target, phrase.reveal());
    }

    private static void delete(Path target) {
        try {
            Files.deleteIfExists(target);
        } catch (IOException e) {
            // The phrase in it belongs to no network.
        }
    }

    PublicKey32 publicKey() {
        return new BouncyCastleCrypto().signingPublicKey(phrase.key());
    }

    boolean hasFile() {
        return file != null;
    }

    /** Shows the phrase, or says where it is. */
    void print(PrintWriter out) {
        if (written == null) {
            out.println("  recovery    " + phrase.reveal());
            out.println(
                    "              Write these words down now, and keep them off every machine. They are not shown again.");
        } else {
            out.println("  recovery    the phrase is in " + written + ": write it down, then delete the file");
        }
    }
}
