package dev.weft.agent.hosts;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the members' SSH host keys in a known-hosts file, in the same way as their names in the hosts file. */
public final class KnownHostsKeeper {
    /** The name of the file, beside the agent's socket, in which it leaves the lines for the privileged unit. */
    static final String FILE = "known_hosts";

    private static final String SSH_CONFIG = "weft_config";
    private static final long HAND_OVER_TIMEOUT_MILLIS = 120_000;
    private static final Logger LOG = LoggerFactory.getLogger(KnownHostsKeeper.class);

    private final Path file;
    private final HostsFile knownHosts;
    private final HostsFile sshConfig;
    private final Path hosts;
    private final DomainConsent consent;
    private final Path wanted;
    private final Clock clock;
    private final HandOver handOver = new HandOver(HAND_OVER_TIMEOUT_MILLIS);
    private volatile String problem = "";

    /** @param wanted where to leave the lines when the file cannot be written */
    KnownHostsKeeper(Path hosts, Path wanted, DomainConsent consent, Clock clock) {
        this.hosts = hosts;
        this.consent = consent;
        this.file = beside(hosts);
        this.knownHosts = new HostsFile(file, BlockKind.KNOWN_HOSTS, ShortNames.NONE, clock);
        this.sshConfig = new HostsFile(file.resolveSibling(SSH_CONFIG), BlockKind.SSH_CONFIG, ShortNames.NONE, clock);
        this.wanted = wanted;
        this.clock = clock;
    }

    /** {@code /etc/ssh/weft_known_hosts} for {@code /etc/hosts}. */
    private static Path beside(Path hosts) {
        return hosts.resolveSibling("ssh").resolve("weft_known_hosts");
    }

    /** Removes the network's keys from beside a hosts file. */
    static void removeBeside(Path hosts, NetworkId network) throws IOException {
        Path file = beside(hosts);
        HostsFile.removeBlock(file, BlockKind.KNOWN_HOSTS, network);
        HostsFile.removeBlock(file.resolveSibling(SSH_CONFIG), BlockKind.SSH_CONFIG, network);
    }

    private static boolean hasSsh(Path file) {
        return Files.isDirectory(file.resolveSibling(""));
    }

    /**
     * Writes what an agent has left, which is not trusted.
     *
     * @return a summary for the user; empty if there is nothing to do
     */
    static String apply(Path wanted, Path hosts, DomainConsent consent) {
        Path file = beside(hosts);
        KnownHostsKeeper keeper = new KnownHostsKeeper(hosts, wanted, consent, Clock.system());
        return Files.exists(wanted) && hasSsh(file)
                ? WantedNames.apply(wanted, file, (network, lines, domain) -> keeper.write(network, lines, true))
                : "";
    }

    /** Updates the file to match the snapshot, if it differs. */
    public void update(Snapshot snapshot) {
        if (snapshot.standing() != Snapshot.Standing.JOINING) {
            boolean isMember = snapshot.standing() == Snapshot.Standing.MEMBER;
            set(
                    snapshot.view().network(),
                    isMember ? HostKeys.lines(snapshot.view()) : List.of(),
                    OwnDomain.in(snapshot.view()).isPresent());
        }
    }

    /** Removes the network's keys, also from what is waiting for the privileged unit. */
    public void remove(NetworkId network) {
        set(network, List.of(), false);
        try {
            WantedNames.takeBack(wanted, network);
        } catch (IOException e) {
            warn("cannot change " + wanted + ": " + e.getMessage());
        }
    }

    /** Writes the keys, and then what lets ssh find them by the names in the own domain. */
    private HostsFile.Outcome write(NetworkId network, List<String> lines, boolean mayHaveDomain) throws IOException {
        HostsFile.Outcome keys = knownHosts.setBlock(network, lines);
        if (keys != HostsFile.Outcome.WRITTEN && keys != HostsFile.Outcome.UNCHANGED) {
            return keys;
        }
        List<String> names =
                mayHaveDomain ? HostsText.parse(HostsFile.read(hosts), network).block() : List.of();
        HostsFile.Outcome config = sshConfig.setBlock(network, DomainLines.forSsh(names, lines, consent));
        if (config == HostsFile.Outcome.IMMUTABLE) {
            throw new IOException(sshConfig.path() + " is immutable");
        }
        return config == HostsFile.Outcome.UNCHANGED ? keys : config;
    }

    private void set(NetworkId network, List<String> lines, boolean mayHaveDomain) {
        if (!hasSsh(file)) {
            return;
        }
        try {
            switch (write(network, lines, mayHaveDomain)) {
                case WRITTEN, UNCHANGED -> {
                    handOver.done();
                    problem = "";
                }
                case DENIED, READ_ONLY -> leave(network, lines);
                case IMMUTABLE -> warn("it is immutable");
                case BUSY -> LOG.debug("another process is changing {}", file);
            }
        } catch (IOException e) {
            warn("cannot change it: " + e.getMessage());
        }
    }

    private void leave(NetworkId network, List<String> lines) throws IOException {
        WantedNames.write(wanted, network, lines);
        List<String> inFile = HostsText.parse(HostsFile.read(file), network, BlockKind.KNOWN_HOSTS)
                .block();
        if (handOver.isOverdue(inFile, clock.monotonicMillis())) {
            warn("this user may not write it, and nobody took the keys from " + wanted);
        }
    }

    /** Why the keys are not in the file; empty if they are. */
    public String problem() {
        return problem;
    }

    private void warn(String reason) {
        if (problem.isEmpty()) {
            problem = file + ": " + reason;
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("reason", reason)
                    .addKeyValue("wayOut", "as root: weft hosts --apply, which writes the keys or says why it cannot")
                    .log("ssh.keys-missing");
        }
    }
}
