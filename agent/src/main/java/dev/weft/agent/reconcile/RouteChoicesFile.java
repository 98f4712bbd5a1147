package dev.weft.agent.reconcile;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.routing.RouteChoices;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps the {@link RouteChoices} in the state folder. Safe for all threads. */
public final class RouteChoicesFile {
    static final String FILE = "route-choices";

    private static final String DECLINE = "decline ";
    private static final String PREFER = "prefer ";

    private final LineFile file;
    private volatile RouteChoices choices = RouteChoices.NONE;

    /** @throws MachineException if the file is damaged */
    RouteChoicesFile(Path stateFolder) {
        file = new LineFile(stateFolder.resolve(FILE), "weft route choices 1");
        file.read("Delete it, and decline or prefer the routes again", this::take);
    }

    private void take(String line) {
        SortedSet<IpPrefix> declined = new TreeSet<>(choices.declined());
        SortedSet<IpPrefix> preferred = new TreeSet<>(choices.preferred());
        if (line.startsWith(DECLINE)) {
            declined.add(Ranges.parse(line.substring(DECLINE.length())));
        } else if (line.startsWith(PREFER)) {
            preferred.add(Ranges.parse(line.substring(PREFER.length())));
        } else {
            throw new IllegalArgumentException("a line neither declines nor prefers");
        }
        choices = new RouteChoices(declined, preferred);
    }

    public RouteChoices get() {
        return choices;
    }

    /** @throws MachineException if the new choices cannot be stored; the old ones then stay */
    public synchronized void change(UnaryOperator<RouteChoices> change) {
        RouteChoices next = change.apply(choices);
        file.write(Stream.concat(
                        next.declined().stream().map(range -> DECLINE + range),
                        next.preferred().stream().map(host -> PREFER + host))
                .toList());
        if (!file.isSaved()) {
            throw new MachineException(
                    "cannot write the file '" + FILE + "' in the state folder; the agent's log says why");
        }
        choices = next;
    }
}
