package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DeadlineConverter.Deadline;
import dev.weft.agent.cli.text.PathConverter;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.GuestsJson;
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
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a guest a configuration. Its private key is made here and shown once; no agent ever sees it. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class GuestConfigurationCommand extends DecidingCommand {
    @Parameters(paramLabel = "NAME", description = "Letters, digits and '-'; it becomes NAME.weft.")
    private String name;

    @Option(
            names = "--via",
            paramLabel = "GATEWAY",
            description = "The member that it connects to (default: its present gateway, or else this machine).")
    private @Nullable String gateway;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            converter = PathConverter.class,
            description = "Write the configuration to this new file instead; '-' prints it.")
    private @Nullable Path file;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = DeadlineConverter.class,
            description = "When it stops working, such as 30d or 2027-01-31 (default: as before, or else never).")
    private @Nullable Deadline expires;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            split = ",",
            description = "A tag for the access rules; may be repeated.")
    private @Nullable List<String> tags;

    @Option(
            names = "--exit",
            negatable = true,
            description = "Send all of its traffic through the gateway, which must be an exit.")
    private @Nullable Boolean exit;

    @Option(
            names = "--public-key",
            paramLabel = "KEY",
            description = "Use the key that the device has made, and print the rest of its configuration.")
    private @Nullable String publicKey;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST[:PORT]",
            description = "Where it reaches the gateway, if that is behind a port forward; '' forgets an earlier one.")
    private @Nullable String endpoint;

    @Option(
            names = "--no-dns",
            description = "Let the device keep its own DNS, which needs no agent but knows no names in .weft.")
    private boolean noDns;

    @Option(names = "--dns", description = "Let the device use the gateway's DNS (default: as before, or else yes).")
    private boolean dns;

    @Option(
            names = "--wait",
            negatable = true,
            description = "Wait until the device has connected (default: only at a terminal).")
    private @Nullable Boolean waits;

    abstract Proposal<GuestsJson.Added> proposal(String name, GuestsJson.Request request, String remark);

    /** Such as "Added". */
    abstract String verb();

    /** The gateway if the options do not decide it; null leaves it to the agent. */
    @Nullable
    String chooseGateway(String name) {
        return null;
    }

    /** What else to say at the end. */
    void conclude(Proposal<?> signed) {}

    @Override
    protected void run() {
        Path target = file == null || file.toString().equals("-") ? null : file;

        PrivateKey32 key = PrivateKey32.random(Entropy.secure());
        GuestsJson.Request request = new GuestsJson.Request(
                name,
                publicKey != null
                        ? publicKey
                        : new BouncyCastleCrypto().agreementPublicKey(key).toString(),
                gateway == null && endpoint == null && !Boolean.TRUE.equals(exit) ? chooseGateway(name) : gateway,
                expires == null ? null : expires.left().toSeconds(),
                tags,
                exit,
                endpoint,
                (noDns || dns) ? !noDns : null);
        Proposal<GuestsJson.Added> proposal =
                proposal(name, request, dryRun && publicKey == null ? " The key below is only an example." : "");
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
            if (target != null && !target.toFile().delete()) {
                err().println("The empty file " + target + " is left.");
            }
            throw e;
        }
        String configuration =
                publicKey == null ? GuestConfiguration.withKey(added.configuration(), key) : added.configuration();
        if (target != null) {
            write(target, configuration);
        }
        if (json) {
            proposal.printJson(new GuestsJson.Added(
                    added.guest(),
                    target == null ? configuration : added.configuration(),
                    added.notes(),
                    added.warnings()));
        } else {
            show(added, target == null ? configuration : "");
            conclude(proposal);
        }
        if (Objects.requireNonNullElse(waits, !json && weft().isInteractive())
                && !new FirstHandshake(this, added).await()
                && waits != null) {
            endWith(ExitCode.FAILED);
        }
    }

    /** @param configuration empty if it went into a file */
    private void show(GuestsJson.Added added, String configuration) {
        boolean isCode = file == null && publicKey == null;
        out().print(isCode ? QrCode.forTerminal(configuration) : configuration);
        out().flush();
        err().println(verb() + " " + added.guest().name() + ".weft ("
                + added.guest().addresses().get(0) + "). "
                + (isCode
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

    private void write(Path target, String configuration) {
        try {
            Files.writeString(target, configuration);
        } catch (IOException e) {
            throw new CliException("cannot write " + target + " (" + e.getMessage() + "); make another configuration: "
                    + command() + " guest renew " + name);
        }
    }

    @Command(
            name = "add",
            description = "Add a guest, and show its configuration as a QR code.",
            footer = {
                "",
                "Only an owner can do that. The guest must be able to reach its gateway, which can read all of its traffic.",
                "At a terminal, the command offers another gateway if this machine cannot be reached from outside.",
                "The configuration holds the guest's private key and is shown only this once.",
                "",
                "Examples:",
                "  weft guest add phone --via node1",
                "  weft guest add anna --via node1 --expires 30d --tag visitors --output anna.conf",
            })
    static final class Add extends GuestConfigurationCommand {
        @Override
        Proposal<GuestsJson.Added> proposal(String name, GuestsJson.Request request, String remark) {
            return propose("Add the guest " + name + "." + remark, Api.addGuest(request));
        }

        @Override
        String verb() {
            return "Added";
        }

        @Override
        @Nullable
        String chooseGateway(String name) {
            return weft().isInteractive() ? GatewayQuestion.ask(this, name) : null;
        }
    }

    @Command(
            name = "renew",
            aliases = "move",
            description = "Give a guest a new key and configuration, perhaps at another gateway.",
            footer = {
                "",
                "Only an owner can do that. The guest keeps its name, its addresses, its place in the rules and whatever no",
                "option changes; its endpoint stays only if the gateway does. Its former configuration stops working.",
                "",
                "Examples:",
                "  weft guest renew phone",
                "  weft guest renew phone --via node3",
            })
    static final class Renew extends GuestConfigurationCommand {
        @Override
        Proposal<GuestsJson.Added> proposal(String name, GuestsJson.Request request, String remark) {
            return propose("Renew the guest " + name + "." + remark, Api.renewGuest(named(name, "guest"), request));
        }

        @Override
        String verb() {
            return "Renewed";
        }

        @Override
        void conclude(Proposal<?> signed) {
            err().println(signed.report().text());
        }
    }
}
