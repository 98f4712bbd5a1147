package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.SERVER;

import dev.weft.agent.access.Machines.Port;
import dev.weft.agent.world.Printed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The friends of a {@link Walk}. Each reaches what was typed for it, until its time or its end, and nothing else. No
 * rule has a say in that, so this judge reads none. The steps are these:
 *
 * <pre>
 *   anna: share server:7001 --with f1 --until 300s
 *   anna: share end f1
 * </pre>
 */
final class Shares {
    private static final Duration ROUNDING = Duration.ofSeconds(2);

    private final Walk walk;
    private final Map<String, List<Share>> friends = new LinkedHashMap<>();

    private final Map<String, Path> configurations = new HashMap<>();

    private Map<String, List<Share>> atServersBackup = Map.of();
    private Map<String, Path> configurationsAtBackup = Map.of();

    /** Who has made each friend's key, and who has shared something with it since. */
    private final Map<String, Set<String>> signers = new HashMap<>();

    private record Share(Port port, Instant earliestEnd, Instant latestEnd) {}

    Shares(Walk walk) {
        this.walk = walk;
    }

    List<String> friends() {
        return friends.keySet().stream()
                .filter(friend -> !friends.get(friend).isEmpty())
                .toList();
    }

    void backUp(String machine) {
        if (machine.equals(SERVER)) {
            atServersBackup = new HashMap<>(friends);
            configurationsAtBackup = Map.copyOf(configurations);
            atServersBackup.replaceAll((_, shares) -> List.copyOf(shares));
        }
    }

    /** Nobody can remind the only machine of what it has decided since its backup, or of a friend's newer key. */
    void restore() {
        if (walk.network.hasOnly(SERVER)) {
            friends.replaceAll((friend, _) -> new ArrayList<>(atServersBackup.getOrDefault(friend, List.of())));
            configurationsAtBackup.forEach(this::connect);
        }
    }

    void run(int number, List<String> words) {
        String signer = words.get(0).replace(":", "");
        Network network = walk.network;
        String line = String.join(" ", words.subList(1, words.size()));
        if (!network.machines().runs(signer)) {
            return;
        } else if (words.get(2).equals("end")) {
            if (network.attempt(signer, line).succeeded()) {
                friends.put(words.get(3), new ArrayList<>());
            }
            return;
        }
        String friend = words.get(4);
        Path file = network.machines().files().resolve(friend + "-" + number + ".conf");
        Instant before = network.machines().now();
        Printed printed = network.attempt(
                signer, line + (friends().contains(friend) ? "" : " --via " + SERVER) + " --output " + file);
        if (printed.succeeded()) {
            if (Files.exists(file)) {
                connect(friend, file);
                // A new key means that the former one is gone, with its shares.
                signers.remove(friend);
                friends.remove(friend);
            }
            signers.computeIfAbsent(friend, _ -> new HashSet<>()).add(signer);
            Duration length = Duration.parse("PT" + words.get(6));
            String[] target = words.get(2).split(":", -1);
            Port port = new Port(target[0], Integer.parseInt(target[1]), false);
            List<Share> shares = friends.computeIfAbsent(friend, same -> new ArrayList<>());
            shares.removeIf(share -> share.port.equals(port));
            shares.add(new Share(
                    port,
                    before.plus(length).minus(ROUNDING),
                    network.machines().now().plus(length)));
            walk.endings.merge("shared", 1, Integer::sum);
        }
    }

    /** A curious friend sends everything into the tunnel. */
    private void connect(String friend, Path file) {
        try {
            Files.writeString(file, Files.readString(file).replaceFirst("AllowedIPs = .*", "AllowedIPs = 10.0.0.0/8"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        walk.network.machines().connect(friend, file);
        configurations.put(friend, file);
    }

    /** Notes what is open beyond the shares, and returns what is missing of them. */
    List<Walk.Fault> judge(int step) {
        List<Walk.Fault> missing = new ArrayList<>();
        Map<String, List<Port>> tries = new LinkedHashMap<>();
        friends.keySet().forEach(friend -> tries.put(friend, Probes.portsAmong(walk.cast)));
        Instant from = walk.network.machines().now();
        Map<String, Set<Port>> open =
                tries.isEmpty() ? Map.of() : walk.network.machines().reachable(tries);
        Instant until = walk.network.machines().now();
        friends.forEach((friend, shares) -> {
            open.get(friend).stream()
                    .filter(port -> shares.stream()
                            .noneMatch(share -> share.port.equals(port) && from.isBefore(share.latestEnd)))
                    .forEach(port ->
                            walk.fault(friend + " " + port, friend + " reaches " + port + ", which is not shared"));
            shares.stream()
                    .filter(share -> until.isBefore(share.earliestEnd)
                            && !open.get(friend).contains(share.port)
                            && isOwed(friend, share))
                    .forEach(share -> missing.add(new Walk.Fault(
                            step,
                            "not " + friend + " " + share.port,
                            friend + " does not reach " + share.port + ", which is shared")));
        });
        return missing;
    }

    /** Not without a way there, and not once a signer's backup has forked its feed, of which a cut keeps one branch. */
    private boolean isOwed(String friend, Share share) {
        String machine = share.port.machine();
        List<String> steps = walk.steps();
        return walk.hearsay.areConnected(friend, SERVER)
                && walk.hearsay.areConnected(machine, SERVER)
                && (machine.equals(SERVER) || walk.has(Access.key(machine)))
                && signers.getOrDefault(friend, Set.of()).stream()
                        .noneMatch(signer -> walk.cast.get(signer).wasDeposed && steps.contains("restore " + signer));
    }
}
