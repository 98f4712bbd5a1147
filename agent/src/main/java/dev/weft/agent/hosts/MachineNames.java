package dev.weft.agent.hosts;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What makes the names work for this machine's programs, apart from the hosts file. */
public record MachineNames(KnownHostsKeeper knownHosts, ResolvedKeeper resolved) {
    private static final long BUS_LIMIT_MILLIS = 5_000;

    /** @param wantedNames where the agent leaves the names for the privileged unit; the rest lies beside them */
    public static MachineNames of(Path hosts, Path wantedNames, DomainConsent consent) {
        return new MachineNames(
                new KnownHostsKeeper(hosts, wantedNames.resolveSibling(KnownHostsKeeper.FILE), consent, Clock.system()),
                new ResolvedKeeper(
                        wantedNames.resolveSibling(ResolvedLink.FILE),
                        () -> Files.exists(Surroundings.current().file(ResolvedLink.RESOLVED_SOCKET)),
                        ProcessRunner.local().withTimeLimit(BUS_LIMIT_MILLIS),
                        Clock.system()));
    }

    /** Removes the network's names from a hosts file, and the keys beside it. An agent restores those that it keeps. */
    public static void remove(Path hosts, NetworkId network) throws IOException {
        HostsFile.removeBlock(hosts, BlockKind.HOSTS, network);
        KnownHostsKeeper.removeBeside(hosts, network);
    }

    /**
     * The privileged side: applies the names, the keys and the registration that an agent has left. One that fails does
     * not hold back the others.
     */
    public static void apply(
            Path wantedNames,
            Path hosts,
            ShortNames shortNames,
            DomainConsent consent,
            CommandRunner runner,
            Consumer<String> report) {
        List<String> failures = new ArrayList<>();
        for (Supplier<String> step : List.<Supplier<String>>of(
                () -> WantedNames.apply(wantedNames, hosts, shortNames, consent),
                () -> KnownHostsKeeper.apply(wantedNames.resolveSibling(KnownHostsKeeper.FILE), hosts, consent),
                () -> ResolvedLink.apply(wantedNames.resolveSibling(ResolvedLink.FILE), consent, runner))) {
            try {
                String done = step.get();
                if (!done.isEmpty()) {
                    report.accept(done);
                }
            } catch (HostsException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw new HostsException(String.join("; ", failures));
        }
    }
}
