package dev.weft.agent.decision;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.NameException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers for which device's console session this machine has signed an entry. An entry does not say so itself. */
public final class Origins {
    static final String FILE = "console-changes";
    static final String IDS_FILE = "console-devices";

    /** One more forgets the oldest. */
    static final int MAX_CHANGES = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(Origins.class);

    private final Log names;

    /** A machine can change its name. Version 0.6 has kept no ids, so its changes go by the name. */
    private final Log ids;

    /** A member or a guest. */
    public record Device(String id, String name) {}

    /** The numbers of this machine's entries, both included. */
    private record Change(long first, long last, String device) {}

    /** @param stateFile finds a file in the state folder, if there is such a folder */
    public Origins(Function<String, Optional<Path>> stateFile) {
        names = new Log(stateFile.apply(FILE), "weft console changes 1");
        ids = new Log(stateFile.apply(IDS_FILE), "weft console devices 1");
    }

    synchronized void add(long first, long last, @Nullable Device device) {
        if (device != null && first <= last) {
            ids.add(new Change(first, last, device.id()));
            names.add(new Change(first, last, device.name()));
        }
    }

    /** The name that the device had then. */
    public synchronized Optional<String> deviceOf(EntryRef entry, NodeId self) {
        return entry.author().equals(self) ? names.at(entry.sequence()) : Optional.empty();
    }

    public synchronized boolean isFrom(Device device, long entry) {
        return ids.at(entry)
                .map(device.id()::equals)
                .or(() -> names.at(entry).map(device.name()::equals))
                .orElse(false);
    }

    synchronized boolean isFromAny(Set<String> devices, long entry) {
        return ids.at(entry).or(() -> names.at(entry)).filter(devices::contains).isPresent();
    }

    /** Each device once, the latest first. Where the id is unknown, the name stands for it. */
    private synchronized List<Device> devices() {
        return names.changes.descendingMap().values().stream()
                .map(change -> new Device(ids.at(change.first()).orElse(change.device()), change.device()))
                .distinct()
                .toList();
    }

    /** The device that a user names, by its id, its name then, or its name now. A removed guest is in no view. */
    public Device find(String typed, View view) {
        String word = MemberFinder.withoutDomain(typed.strip().toLowerCase(Locale.ROOT));
        List<Device> found = devices().stream()
                .filter(device -> device.id().equals(word)
                        || device.name().equals(word)
                        || view.members().stream()
                                .anyMatch(node -> is(node, device)
                                        && (node.name().equals(word)
                                                || node.id().toString().equals(word))))
                .toList();
        List<String> distinct = found.stream()
                .filter(device -> !device.id().equals(device.name()))
                .map(Device::id)
                .distinct()
                .toList();
        if (found.isEmpty()) {
            throw new NameException(
                    "nothing was decided from '" + typed
                            + "' in this machine's console; only the owner that served its page knows of that",
                    false);
        } else if (distinct.size() > 1) {
            throw new NameException(
                    "several devices have had the name '" + word
                            + "'; give one of their ids, of which the first has decided last: "
                            + String.join(", ", distinct),
                    true);
        }
        return found.get(0);
    }

    /** The ids of the devices that are no longer in the network. */
    Set<String> goneFrom(View view) {
        return devices().stream()
                .filter(device -> !isIn(view, device))
                .map(Device::id)
                .collect(Collectors.toSet());
    }

    static boolean isIn(View view, Device device) {
        return Guest.withMembers(view).stream().anyMatch(node -> MemberNames.isCurrent(node) && is(node, device));
    }

    /** The devices that have decided something, and that these changes remove. */
    List<Device> removedBy(List<TrustChange> changes, View view) {
        List<Device> known = devices();
        return Guest.withMembers(view).stream()
                .filter(node -> known.stream().anyMatch(device -> is(node, device))
                        && changes.stream().anyMatch(change -> removes(change, node)))
                .map(node -> new Device(node.id().toString(), node.name()))
                .toList();
    }

    private static boolean is(Member node, Device device) {
        return device.id()
                .equals(
                        device.id().equals(device.name())
                                ? node.name()
                                : node.id().toString());
    }

    private static boolean removes(TrustChange change, Member node) {
        if (change instanceof TrustChange.Replace replacement) {
            return removes(replacement.revocation(), node);
        } else if (change instanceof TrustChange.State<?> state && state.value() instanceof Guest guest) {
            // A new key shuts out the device that has the former one.
            return guest.id().equals(node.id()) && !guest.key().equals(node.wireguardKey());
        }
        return change instanceof TrustChange.Revoke revocation
                ? revocation.member().equals(node.id())
                : change.equals(new TrustChange.State<>(Guest.TOPIC, node.name(), null));
    }

    private static final class Log {
        final NavigableMap<Long, Change> changes = new TreeMap<>();
        private @Nullable LineFile file;

        Log(Optional<Path> path, String header) {
            try {
                if (path.isPresent()) {
                    LineFile stored = new LineFile(path.get(), header);
                    stored.read("Remove it, which only forgets from which devices earlier changes came", this::read);
                    file = stored;
                }
            } catch (MachineException | KeyFileException e) {
                changes.clear();
                LOG.atWarn().addKeyValue("reason", e.getMessage()).log("console-changes.unreadable");
            }
        }

        private void read(String line) {
            String[] words = line.split(" ", -1);
            if (words.length != 3) {
                throw new IllegalArgumentException("a line is no change");
            }
            long first = Long.parseLong(words[0]);
            changes.put(first, new Change(first, Long.parseLong(words[1]), words[2]));
        }

        void add(Change change) {
            changes.put(change.first(), change);
            while (changes.size() > MAX_CHANGES) {
                changes.pollFirstEntry();
            }
            if (file != null) {
                file.write(changes.values().stream()
                        .map(one -> one.first() + " " + one.last() + " " + one.device())
                        .toList());
            }
        }

        Optional<String> at(long entry) {
            return Optional.ofNullable(changes.floorEntry(entry))
                    .map(Map.Entry::getValue)
                    .filter(change -> entry <= change.last())
                    .map(Change::device);
        }
    }
}
