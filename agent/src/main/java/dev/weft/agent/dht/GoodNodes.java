package dev.weft.agent.dht;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.KeyFileException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The nodes that answered most recently, one for each address. Lookups begin with them. */
final class GoodNodes {
    static final int MAX_NODES = 256;

    private record Known(DhtNode node, @Nullable Endpoint seenAs) {}

    private final Map<InetAddress, Known> nodes = new LruMap<>(MAX_NODES);

    /** A file that is damaged, or belongs to another DHT, costs only a longer first walk. */
    void load(LineFile file) {
        try {
            file.read("It will be replaced", line -> add(DhtNode.parse(line), null));
        } catch (MachineException | KeyFileException e) {
            nodes.clear();
        }
    }

    /** Leaves out how they saw this machine, which may have moved by its next start. */
    void save(LineFile file) {
        file.write(all().stream().map(DhtNode::toString).toList());
    }

    void add(DhtNode node, @Nullable Endpoint seenAs) {
        nodes.put(node.endpoint().address(), new Known(node, seenAs));
    }

    void remove(Endpoint endpoint) {
        nodes.values().removeIf(known -> known.node().endpoint().equals(endpoint));
    }

    List<DhtNode> all() {
        return nodes.values().stream().map(Known::node).toList();
    }

    /** The nodes that reported this machine's address. Those with whom most others agree come first. */
    List<Endpoint> reflectors() {
        Map<InetAddress, List<Endpoint>> byReport = new LinkedHashMap<>();
        for (Known known : nodes.values()) {
            Endpoint seenAs = known.seenAs();
            if (seenAs != null) {
                byReport.computeIfAbsent(seenAs.address(), address -> new ArrayList<>())
                        .add(0, known.node().endpoint());
            }
        }
        return byReport.values().stream()
                .sorted(Comparator.comparingInt(agreeing -> -agreeing.size()))
                .flatMap(List::stream)
                .toList();
    }
}
