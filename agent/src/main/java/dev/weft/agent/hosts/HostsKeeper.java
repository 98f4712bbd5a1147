package dev.weft.agent.hosts;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members' names in the hosts file. If the agent may not write the file, it leaves the names beside its
 * socket for a privileged unit, and warns once if they are not picked up. It is for one thread at a time, except for
 * {@link #problem}.
 */
public final class HostsKeeper {
    /** How long the privileged unit may take, counted from its last change. */
    static final long HAND_OVER_TIMEOUT_MILLIS = 30_000;

    private static final String REMEDY = "under systemd, 'weft restart' has them written automatically again";

    private static final Finding ALL_DECIDED = Code.DOMAIN_NOT_ACCEPTED.found("");
    private static final Logger LOG = LoggerFactory.getLogger(HostsKeeper.class);

    private final @Nullable HostsFile hosts;
    private final ShortNames shortNames;
    private final DomainConsent consent;
    private final Path wanted;
    private final Clock clock;
    private Map<String, List<String>> ambiguous = Map.of();
    /** Why the names are not in the file, and the remedy. */
    private volatile String lastProblem = "";
    /** The view that the file last matched. */
    private @Nullable View written;

    private List<String> writtenLines = List.of();

    /** Cached, because the file is checked every few seconds. */
    private List<String> wantedLines = List.of();

    private @Nullable DomainName domain;
    private Finding unaccepted = ALL_DECIDED;
    private List<Finding> unknownShortNames = List.of();
    private List<Object> linesFrom = List.of();
    private final HandOver handOver;
    private boolean gone;

    /**
     * Writes nothing yet.
     *
     * @param hosts null if names are disabled
     * @param wanted where to leave the names when {@code hosts} cannot be written
     */
    public HostsKeeper(@Nullable Path hosts, Path wanted, Clock clock) {
        this(hosts, ShortNames.NONE, DomainConsent.NONE, wanted, clock, HAND_OVER_TIMEOUT_MILLIS);
    }

    /**
     * Allows short names, public domains, and a longer timeout for slow machines.
     *
     * @param takenWithinMillis how long a privileged process may take to pick up the names
     */
    public HostsKeeper(
            @Nullable Path hosts,
            ShortNames shortNames,
            DomainConsent consent,
            Path wanted,
            Clock clock,
            long takenWithinMillis) {
        this.shortNames = shortNames;
        this.consent = consent;
        this.handOver = new HandOver(Math.max(HAND_OVER_TIMEOUT_MILLIS, takenWithinMillis));
        this.hosts = hosts == null ? null : new HostsFile(hosts, BlockKind.HOSTS, shortNames, clock);
        this.wanted = wanted;
        this.clock = clock;
    }

    /** Why the names are not in the file, and the remedy; empty if they are there or are disabled. */
    public String problem() {
        return hosts == null || lastProblem.isEmpty() ? "" : hosts.path() + ": " + lastProblem;
    }

    /** The network's domains that wait for root's decision; without evidence if there are none. */
    public Finding unaccepted() {
        return unaccepted;
    }

    /** The short names that stand for nothing. */
    public List<Finding> unknownShortNames() {
        return unknownShortNames;
    }

    /** Updates the file in a network without guests. */
    public void update(Snapshot snapshot) {
        update(snapshot, NameDuties.NONE);
    }

    /** Updates the file to match the snapshot, if it differs. */
    public void update(Snapshot snapshot, NameDuties duties) {
        if (hosts == null || gone || snapshot.standing() == Snapshot.Standing.JOINING) {
            return;
        }
        if (snapshot.standing() != Snapshot.Standing.MEMBER) {
            unaccepted = ALL_DECIDED;
            unknownShortNames = List.of();
            set(hosts, snapshot.view(), List.of());
            return;
        }
        List<Object> inputs = List.of(snapshot, duties);
        if (!inputs.equals(linesFrom)) {
            HostNames names = HostNames.of(snapshot, duties);
            reportAmbiguous(names);
            wantedLines = names.lines();
            domain = OwnDomain.in(snapshot.view()).filter(consent::accepts).orElse(null);
            unaccepted = consent.undecided(snapshot.view());
            unknownShortNames = shortNames.missingFrom(names);
            linesFrom = inputs;
        }
        set(hosts, snapshot.view(), wantedLines);
    }

    /** Removes the names from the file; later updates are ignored. */
    public void remove(Snapshot snapshot) {
        gone = true;
        if (hosts != null) {
            set(hosts, snapshot.view(), List.of());
            try {
                WantedNames.takeBack(wanted, snapshot.view().network());
            } catch (IOException e) {
                problem(wanted, "cannot change it: " + e.getMessage(), REMEDY);
            }
        }
    }

    private void set(HostsFile hostsFile, View view, List<String> lines) {
        Path file = hostsFile.path();
        NetworkId whose = view.network();
        try {
            switch (hostsFile.setBlock(whose, lines, domain)) {
                // A sandbox may make the file read-only for this process only.
                case DENIED, READ_ONLY -> leave(file, whose, lines);
                case IMMUTABLE -> problem(file, "it is immutable", "chattr -i " + file + "; " + WantedNames.NO_NAMES);
                case WRITTEN -> {
                    LOG.atInfo()
                            .addKeyValue("file", file)
                            .addKeyValue("lines", lines.size())
                            .addKeyValue("cause", NameCauses.of(written, view, lines.equals(writtenLines)))
                            .log("names.written");
                    settled(view, lines);
                }
                case UNCHANGED -> settled(view, lines);
                case BUSY -> LOG.debug("another process is changing {}", file);
            }
        } catch (IOException e) {
            problem(file, "cannot change it: " + e.getMessage(), REMEDY);
        }
    }

    private void settled(View view, List<String> lines) {
        writtenLines = lines;
        written = view;
        handOver.done();
        lastProblem = "";
    }

    private void leave(Path file, NetworkId whose, List<String> lines) throws IOException {
        List<String> inFile = HostsText.parse(HostsFile.read(file), whose).block();
        // Rewrite even if unchanged: the watcher may have missed the last write.
        WantedNames.write(wanted, whose + (domain == null ? "" : " " + domain), lines);
        if (handOver.isOverdue(inFile, clock.monotonicMillis())) {
            problem(file, "this user may not write it, and nobody took the names from " + wanted, REMEDY);
        }
    }

    /** Warns only once; the rest of the agent works without names. */
    private void problem(Path file, String reason, String remedy) {
        String problem = reason + "; " + remedy;
        if (!problem.equals(lastProblem)) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("reason", reason)
                    .addKeyValue("wayOut", remedy)
                    .log("names.missing");
            lastProblem = problem;
        }
    }

    private void reportAmbiguous(HostNames names) {
        if (!names.ambiguous().equals(ambiguous)) {
            ambiguous = Map.copyOf(names.ambiguous());
            ambiguous.forEach((name, instead) -> LOG.atWarn()
                    .addKeyValue("name", name)
                    .addKeyValue("instead", String.join(",", instead))
                    .addKeyValue("wayOut", "give one of them another name, or revoke the one that no longer exists")
                    .log("names.ambiguous"));
        }
    }
}
