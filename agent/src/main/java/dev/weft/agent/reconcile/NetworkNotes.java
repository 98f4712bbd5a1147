package dev.weft.agent.reconcile;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.KeyFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the agent must remember about the machine's network, because the kernel cannot tell it later: the names under
 * which it may have left something behind, and the routed networks that the machine was attached to.
 */
final class NetworkNotes {
    /** In the state folder. */
    static final String FILE = "network-notes";

    private static final String HEADER = "weft network notes 1";
    private static final String INTERFACE = "interface ";
    private static final String ATTACHED = "attached ";
    private static final Pattern INTERFACE_LINE = Pattern.compile(INTERFACE + "[\\w.=+-]{1,15}");

    private final LineFile file;
    private Set<String> interfaces = Set.of();
    private Set<IpPrefix> attached = Set.of();
    private boolean isRead;
    private String failure = "";

    NetworkNotes(Path stateFolder) {
        file = new LineFile(stateFolder.resolve(FILE), HEADER);
    }

    /** Why the file cannot be read; empty if it can. It is then left as it is. */
    String failure() {
        return failure;
    }

    /** The names that the mesh interface has had since everything of the earlier ones was last removed. */
    Set<String> interfaces() {
        read();
        return interfaces;
    }

    void noteInterfaces(Collection<String> names) {
        save(Set.copyOf(names), attached());
    }

    /**
     * Notes which of the routed networks have a route of their own, and forgets those that are no longer routed. Only
     * that tells a network that has lost its address from one that lies behind the default gateway.
     */
    Set<IpPrefix> noteAttached(List<IpPrefix> routed, List<Route> routes) {
        Set<IpPrefix> before = attached();
        Set<IpPrefix> now = routed.stream()
                .filter(lan -> !isRead || before.contains(lan) || UnderlayRoutes.leadTo(lan, routes))
                .collect(Collectors.toSet());
        save(interfaces, now);
        return now;
    }

    private Set<IpPrefix> attached() {
        read();
        return attached;
    }

    private void read() {
        if (isRead) {
            return;
        }
        try {
            Set<String> names = new TreeSet<>();
            Set<IpPrefix> ranges = new TreeSet<>();
            file.read("Delete it", line -> {
                if (line.startsWith(ATTACHED)) {
                    ranges.add(IpPrefix.parse(line.substring(ATTACHED.length())));
                } else if (INTERFACE_LINE.matcher(line).matches()) {
                    names.add(line.substring(INTERFACE.length()));
                } else {
                    throw new IllegalArgumentException("a line is neither an interface nor a range");
                }
            });
            interfaces = names;
            attached = ranges;
            isRead = true;
            failure = "";
        } catch (MachineException | KeyFileException e) {
            failure = String.valueOf(e.getMessage());
        }
    }

    private void save(Set<String> names, Set<IpPrefix> ranges) {
        if (isRead && (!names.equals(interfaces) || !ranges.equals(attached) || !file.isSaved())) {
            interfaces = names;
            attached = ranges;
            file.write(Stream.concat(
                            names.stream().map(name -> INTERFACE + name),
                            ranges.stream().map(range -> ATTACHED + range))
                    .sorted()
                    .toList());
        }
    }
}
