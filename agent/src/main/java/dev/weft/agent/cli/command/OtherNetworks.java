package dev.weft.agent.cli.command;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.Departure;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.os.HostName;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.RouteOverlap;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the other networks of this machine use, running or not, so that a new one can take something else. */
public final class OtherNetworks {

    private static final int MAX_CHOICES = 100;

    private final AgentPaths own;
    private final Map<AgentPaths, AgentConfig> others;

    private OtherNetworks(AgentPaths own, Map<AgentPaths, AgentConfig> others) {
        this.own = own;
        this.others = others;
    }

    /** The instances beside this one; none if its files are in places of the user's choice. */
    public static OtherNetworks beside(AgentPaths own) {
        Map<AgentPaths, AgentConfig> others = new LinkedHashMap<>();
        if (own.instance().isPresent() && Files.isReadable(AgentPaths.STATE_BASE)) {
            try (Stream<Path> folders = Files.list(AgentPaths.STATE_BASE)) {
                folders.map(folder -> String.valueOf(folder.getFileName()))
                        .filter(AgentPaths::isInstance)
                        .sorted()
                        .map(AgentPaths::ofInstance)
                        .filter(paths -> !paths.equals(own)
                                && Setup.exists(paths.stateFolder())
                                && Departure.read(paths.stateFolder()).isEmpty())
                        .forEach(paths ->
                                others.put(paths, AgentConfigReader.read(paths.configFile(), HostName.read())));
            } catch (IOException e) {
                throw new CliException("cannot list the networks in " + AgentPaths.STATE_BASE + ": " + e, e);
            }
        }
        return new OtherNetworks(own, others);
    }

    /** Free values for the settings that are taken; none if the files are in places of the user's choice. */
    public FreeSettings.Choice freeSettings(Supplier<AgentConfig> settings) {
        if (own.instance().isEmpty()) {
            return FreeSettings.Choice.NONE;
        }
        AgentConfig wanted = settings.get();
        Set<ConfigKey> explicit = SettingsFile.read(own.configFile()).keys().stream()
                .flatMap(key -> ConfigKey.of(key).stream())
                .collect(Collectors.toSet());
        return new FreeSettings(others, explicit).choose(wanted);
    }

    /**
     * The range of a new network: the one that was asked for, else the first free one from the default on.
     *
     * @param meshInterface the new network's interface, whose routes do not count
     * @throws MachineException if a route of this machine lies in the range that was asked for
     */
    public Ipv4Range range(@Nullable Ipv4Range asked, String meshInterface) {
        Map<AgentPaths, Ipv4Range> taken = new LinkedHashMap<>();
        others.forEach((paths, config) -> rangeOf(paths, config).ifPresent(range -> taken.put(paths, range)));
        List<Route> routes = routes();
        if (asked != null) {
            taken.forEach((paths, range) -> {
                if (range.overlaps(asked.network(), asked.prefixLength())) {
                    throw new CliException("the range " + asked + " overlaps " + range + " of the instance "
                            + paths.instance().orElseThrow() + " on this machine: leave out --range to get a free one");
                }
            });
            RouteOverlap.check(List.of(IpPrefix.parse(asked.toString())), routes, meshInterface);
            return asked;
        }
        return IntStream.range(0, MAX_CHOICES)
                .mapToObj(step -> new Ipv4Range(Ipv4Range.DEFAULT.network() + (step << 16), 16))
                .filter(range -> taken.values().stream().noneMatch(other -> other.overlaps(range.network(), 16)))
                .filter(range -> RouteOverlap.inside(IpPrefix.parse(range.toString()), routes, meshInterface)
                        .isEmpty())
                .findFirst()
                .orElseThrow(() -> new CliException(
                        "found no free range from " + Ipv4Range.DEFAULT + " on: choose one with --range"));
    }

    /** Empty while that network's join has had no answer. */
    private static Optional<Ipv4Range> rangeOf(AgentPaths paths, AgentConfig config) {
        Optional<StatusJson> running = FormerMembership.ask(paths);
        if (running.isPresent()) {
            return running.map(StatusJson::network)
                    .filter(network -> !network.name().isEmpty())
                    .map(network -> Ipv4Range.parse(network.ipv4Range()));
        }
        return Optional.of(Setup.lastKnown(paths, config).view())
                .filter(view -> !view.networkName().isEmpty())
                .map(View::ipv4Range);
    }

    private static List<Route> routes() {
        try {
            return Machine.local().routes();
        } catch (MachineException e) {
            // The agent checks them when it starts.
            return List.of();
        }
    }
}
