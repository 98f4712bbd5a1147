package dev.weft.agent.hosts;

import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file that an agent leaves in its own folder for a privileged process when it may not write the hosts file. It
 * holds the network's id and its own domain, if it has one, followed by the lines of its block.
 */
public final class WantedNames {
    /** The name of the file, beside the agent's socket. */
    public static final String FILE = "hosts";

    /**
     * Written after each of the files for the privileged unit. A path unit that watched them all would lose changes for
     * as long as one of them does not exist.
     */
    static final String SIGNAL = "names-changed";

    static final String NO_NAMES = "or hostsFile = \"off\" in the settings, for no names";

    static final int MAX_BYTES = 4 * 1024 * 1024;

    private WantedNames() {}

    static void write(Path file, NetworkId network, List<String> lines) throws IOException {
        write(file, network.toString(), lines);
    }

    /** Clears the handed-over lines so that they are not applied later. */
    static void takeBack(Path file, NetworkId network) throws IOException {
        if (Files.exists(file)) {
            write(file, network, List.of());
        }
    }

    /** Replaces a file for the privileged process in one step. */
    static void write(Path file, String first, List<String> lines) throws IOException {
        StringBuilder text = new StringBuilder(first).append('\n');
        lines.forEach(line -> text.append(line).append('\n'));
        // The folder's permissions control who can read it.
        AtomicFile.rewrite(file, text.toString().getBytes(StandardCharsets.US_ASCII));
        Path unusedSignal = Files.write(file.resolveSibling(SIGNAL), new byte[0]);
    }

    /** The lines of the network that are in the hosts file now. */
    public static List<String> inFile(Path hosts, NetworkId network) {
        try {
            return HostsText.parse(HostsFile.read(hosts), network).block();
        } catch (IOException e) {
            throw new HostsException("cannot read " + hosts + ": " + e.getMessage(), e);
        }
    }

    /**
     * Writes the agent's requested names to the hosts file. The caller has a privilege that the agent lacks, so each
     * line is validated and may only define names in {@code .weft}. The network's own domain is left out unless root
     * accepts it.
     *
     * @param shortNames from the settings, never from the agent
     * @return a summary for the user
     */
    public static String apply(Path file, Path hosts, ShortNames shortNames, DomainConsent consent) {
        HostsFile target = new HostsFile(hosts, BlockKind.HOSTS, shortNames, Clock.system());
        return apply(
                file,
                hosts,
                (network, lines, domain) -> target.setBlock(
                        network, lines, domain.filter(consent::accepts).orElse(null)));
    }

    /** Validates and writes what an agent has left. */
    interface Target {
        HostsFile.Outcome set(NetworkId network, List<String> lines, Optional<DomainName> domain) throws IOException;
    }

    static String apply(Path file, Path hosts, Target target) {
        try {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                return "nothing to do: no agent has left names in " + file;
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new HostsException(file + " is larger than " + MAX_BYTES + " bytes");
            }
            List<String> lines = Files.readAllLines(file, StandardCharsets.US_ASCII);
            if (lines.isEmpty()) {
                throw new HostsException(file + " is empty");
            }
            String[] first = lines.get(0).split(" ", 2);
            NetworkId network = NetworkId.parse(first[0]);
            Optional<DomainName> domain = first.length == 1 ? Optional.empty() : Optional.of(new DomainName(first[1]));
            HostsFile.Outcome outcome = target.set(network, lines.subList(1, lines.size()), domain);
            return switch (outcome) {
                case UNCHANGED -> hosts + " has these names already";
                case WRITTEN -> hosts + " has " + (lines.size() - 1) + " lines of network " + network.shortText();
                case BUSY ->
                    throw new HostsException("another process is changing " + hosts + " at this moment: try again");
                case DENIED -> throw new HostsException("this user may not write " + hosts + ": run this as root");
                case READ_ONLY -> throw new HostsException(hosts + " is on a read-only file system: " + NO_NAMES);
                case IMMUTABLE ->
                    throw new HostsException(hosts + " is immutable: chattr -i " + hosts + "; " + NO_NAMES);
            };
        } catch (NoSuchFileException e) {
            return "nothing to do: " + file + " is gone";
        } catch (IOException | IllegalArgumentException e) {
            throw new HostsException("cannot put the names of " + file + " into " + hosts + ": " + e.getMessage(), e);
        }
    }
}
